import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { suggestionPaperAsk } from "@/lib/deputies/suggestions/schema/asks"
import { printSuggestionPaper } from "@/lib/deputies/suggestions/store/papers"
import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"

const print = runAside("lib/deputies/suggestions/store/papers", { printSuggestionPaper })

/** The committee's report, the catalogue, or the sheets of items. */
export const GET = route({ writes: true }, async (request: Request) => {
  const ask = suggestionPaperAsk.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, ask.success ? (actor, when) => print(actor, ask.data, when) : null)
})
