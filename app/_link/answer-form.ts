import { listed } from "@/lib/kernel/listed"
import type { Outcome } from "@/lib/kernel/outcome"
import { refusalText } from "@/lib/kernel/refusal-text"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

type Ways<T> = {
  /** The address of the page that shows what was done. */
  readonly next: (value: T) => string
  /** For a browser without the page's script: the form again, as it was typed, below this refusal. */
  readonly again: (refused: string) => Promise<Response>
}

/** Answers a LinkForm. The page's script gets the next address or the refusal in words, so that what was typed stays where it is. */
export async function answerForm<T>(
  request: Request,
  outcome: Outcome<T>,
  { next, again }: Ways<T>,
): Promise<Response> {
  const byScript = request.headers.get("accept") === "application/json"
  if (outcome.ok) {
    const location = next(outcome.value)
    return byScript ? Response.json({ location }) : new Response(null, { status: 303, headers: { location } })
  }
  const locale = await currentLocale()
  const refused = refusalText(outcome.refusal, {
    refusals: wordsFor(locale, "refusals"),
    findings: wordsFor(locale, "findings.titles"),
    list: (things) => listed(things, locale),
  })
  return byScript ? Response.json({ refused, input: outcome.refusal.input }) : again(refused)
}
