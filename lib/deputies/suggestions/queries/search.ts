import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { authorWords, numberWords, titleWords } from "../rules/words"
import { atDesk } from "./desk"
import { AT_DESK, titleHas } from "./filters"
import { readItems } from "./items"

export const order = 46
const MOST = 5

/** The newest items whose title has the query. */
export async function search({ actor, query, locale }: SearchQuestion): Promise<SearchHit[]> {
  if (!(await atDesk(actor))) return []
  const words = { t: wordsFor(locale, "suggestions"), locale }
  const items = await readItems(
    db(),
    { ...titleHas(query), ...AT_DESK },
    { orderBy: { handedInAt: "desc" }, take: MOST },
  )
  return items.map((item) => ({
    kind: "suggestion",
    key: item.id,
    text: titleWords(item, words),
    aside: [item.intake.year, numberWords(item, words), authorWords(item, words)].join(" · "),
    href: `/suggestions/items/${item.id}`,
  }))
}
