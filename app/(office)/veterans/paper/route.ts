import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"
import { veteranPaperInput } from "@/lib/veterans/schema/round"
import { printVeteranPaper } from "@/lib/veterans/store/papers"

const print = runAside("lib/veterans/store/papers", { printVeteranPaper })

/** The roll, the rounds, one round, its routes or the wishes, as PDF or workbook. */
export const GET = route({ writes: true }, async (request: Request) => {
  const input = veteranPaperInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, input.success ? (actor, when) => print(actor, input.data, when) : null)
})
