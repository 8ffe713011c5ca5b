import type { OwnWords } from "@/components/session/itinerary/own-words"
import { messageOfData } from "@/lib/kernel/sentence"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import type { FormResult } from "./parts"

/** The words of this request's language. */
export async function ownWords(): Promise<OwnWords> {
  const locale = await currentLocale()
  return {
    locale,
    t: wordsFor(locale, "delegate"),
    changes: wordsFor(locale, "changes"),
    venues: wordsFor(locale, "venues"),
    notices: wordsFor(locale, "notices"),
    refusals: wordsFor(locale, "refusals"),
  }
}

/** The result that an address names by `said` or `refused`. Unknown codes are ignored. `limits`: the values that the page's refusals name. */
export function resultIn(
  search: URLSearchParams,
  { t, refusals }: OwnWords,
  limits: Readonly<Record<string, number>> = { most: 0 },
): FormResult {
  const done = search.get("said")
  const refused = search.get("refused")
  // An address does not say where in a file a mark of secrecy was found.
  const values = { page: "unknown", ...limits }
  if (refused && refusals.has(refused)) return { refused: messageOfData(refusals, refused, values) }
  return done && t.has(`said.${done}`) ? { done: messageOfData(t, `said.${done}`) } : {}
}
