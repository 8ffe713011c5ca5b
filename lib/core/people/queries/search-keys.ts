import { type Candidate, candidatesNamed } from "@/lib/core/names/rules/candidates"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"

const KEPT = 20_000
const known = new Map<string, string>()

/** Cached search keys, up to a limit, because the dictionary is slow and names repeat. */
export function knownSearchKey(name: string): string {
  const kept = known.get(name)
  if (kept !== undefined) return kept
  if (known.size >= KEPT) known.clear()
  const key = searchKeyOf(name)
  known.set(name, key)
  return key
}

/** The same things, which a picker can now find by pinyin. */
export const withSearchKeys = <T extends { readonly name: string }>(
  named: readonly T[],
): (T & { searchKey: string })[] => named.map((thing) => ({ ...thing, searchKey: knownSearchKey(thing.name) }))

/** What a picker offers where the form sends names, such as those of units. 县水利局 is also found as 水利局 is. */
export const searchableNames = (names: readonly string[]): Candidate[] =>
  withSearchKeys(candidatesNamed(names)).map((named) => {
    const short = /^[省市县区州旗](.{3,})$/u.exec(named.name)?.[1]
    return short ? { ...named, searchKey: `${named.searchKey}\n${knownSearchKey(short)}` } : named
  })

/** What a picker offers of people on an event's list: name and delegation, and nothing else of them. */
export const searchablePeople = (people: readonly { id: string; name: string; groupName?: string }[]): Candidate[] =>
  withSearchKeys(people.map(({ id, name, groupName = "" }) => ({ id, name, unit: groupName })))
