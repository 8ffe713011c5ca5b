import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { followUpPaperInput } from "@/lib/follow-up/follow-up/schema/views"
import { printFollowUpList, printItemPaper } from "@/lib/follow-up/follow-up/store/papers"
import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"

const printList = runAside("lib/follow-up/follow-up/store/papers", { printFollowUpList })

/** The ledger, the rates, a digest, a circular, an item's notice or slip, or a file of evidence. */
export const GET = route({ writes: true }, async (request: Request) => {
  const input = followUpPaperInput.safeParse(Object.fromEntries(new URL(request.url).searchParams)).data
  if (!input) return answerWith(request, null)
  return answerWith(request, (actor, when) =>
    "id" in input ? printItemPaper(actor, input, when) : printList(actor, input, when),
  )
})
