import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { recordPaperInput } from "@/lib/deputies/deputy-record/schema/inputs"
import { printRecords } from "@/lib/deputies/deputy-record/store/papers"
import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"

const print = runAside("lib/deputies/deputy-record/store/papers", { printRecords })

/** The yearly sheets, the delegations' table or the version to publish. */
export const GET = route({ writes: true }, async (request: Request) => {
  const input = recordPaperInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, input.success ? (actor, when) => print(actor, input.data, when) : null)
})
