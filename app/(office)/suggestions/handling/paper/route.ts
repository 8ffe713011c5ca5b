import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { letterInput, yearPaperInput } from "@/lib/deputies/replies/schema/inputs"
import { printReply, printYearPaper } from "@/lib/deputies/replies/store/papers"
import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"

const printYear = runAside("lib/deputies/replies/store/papers", { printYearPaper })

/** A 答复函, or a year's ledger, promises or report. */
export const GET = route({ writes: true }, async (request: Request) => {
  const search = Object.fromEntries(new URL(request.url).searchParams)
  const letter = letterInput.safeParse(search)
  if (letter.success) return answerWith(request, (actor, when) => printReply(actor, letter.data, when))
  const input = yearPaperInput.safeParse(search)
  return answerWith(request, input.success ? (actor, when) => printYear(actor, input.data, when) : null)
})
