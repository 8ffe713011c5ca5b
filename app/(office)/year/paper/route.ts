import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { route } from "@/lib/platform/route"
import { yearPaperInput } from "@/lib/workflows/year/schema"
import { printYear } from "@/lib/workflows/year/store/papers"

/** The year on one page, or the lines of a period as PDF or workbook. */
export const GET = route({ writes: true }, async (request: Request) => {
  const input = yearPaperInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, input.success ? (actor, when) => printYear(actor, input.data, when) : null)
})
