import { answerWith } from "@/app/api/events/[eventId]/documents/answer"
import { suggestionPaperInput } from "@/lib/deputies/suggestions/schema/inputs"
import { printSuggestionPaper } from "@/lib/deputies/suggestions/store/papers"
import { runAside } from "@/lib/platform/aside"
import { route } from "@/lib/platform/route"

const print = runAside("lib/deputies/suggestions/store/papers", { printSuggestionPaper })

/** The committee's report, the catalogue, or the sheets of items. */
export const GET = route({ writes: true }, async (request: Request) => {
  const input = suggestionPaperInput.safeParse(Object.fromEntries(new URL(request.url).searchParams))
  return answerWith(request, input.success ? (actor, when) => print(actor, input.data, when) : null)
})
