import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { route } from "@/lib/platform/route"
import { yearPaperAsk } from "@/lib/workflows/year/schema"
import { printYear } from "@/lib/workflows/year/store/papers"

/** The year on one page, or the lines of a period as PDF or workbook. */
export const GET = route({ writes: true }, async (request: Request) => {
  const ask = yearPaperAsk.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, ask.success ? (actor, when) => printYear(actor, ask.data, when) : null)
})
