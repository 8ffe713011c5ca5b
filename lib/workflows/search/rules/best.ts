import { folded } from "@/lib/core/names/rules/folded"
import { matchesKey } from "@/lib/core/names/rules/search"

/**
 * How well a query matches a search key (names/rules/search-key.ts): 0 the whole name, 1 its beginning, 2 pinyin
 * letters, 3 inside the name.
 */
function distance(searchKey: string, wanted: string): number {
  const name = searchKey.split("\n", 1)[0] ?? ""
  if (name === wanted) return 0
  if (name.startsWith(wanted)) return 1
  return name.includes(wanted) ? 3 : 2
}

/**
 * The items that match the query, best first, at most `most`. Equal matches keep their order. Empty for an empty query.
 */
export function best<T extends { searchKey: string }>(items: readonly T[], query: string, most: number): T[] {
  const wanted = folded(query)
  if (wanted === "") return []
  const byDistance: T[][] = [[], [], [], []]
  for (const item of items) {
    if (matchesKey(item.searchKey, query)) byDistance[distance(item.searchKey, wanted)]?.push(item)
  }
  return byDistance.flat().slice(0, most)
}
