import { type Candidate, candidatesNamed } from "@/lib/core/names/rules/candidates"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"
import { shortFormsOf } from "@/lib/core/names/rules/unit-names"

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

/** What a picker offers where the form sends the names of people. */
export const searchableNames = (names: readonly string[]): Candidate[] => withSearchKeys(candidatesNamed(names))

/** A unit as a picker offers it. The initials and pinyin of its other names find it too, and those of its name without its place. */
export function searchableUnit(name: string, otherNames: readonly string[] = []): Candidate {
  const shortForms = shortFormsOf(name)
  const searchKey = [name, ...shortForms, ...otherNames].map(knownSearchKey).join("\n")
  return { id: name, name, otherNames, shortForms, searchKey }
}

/** What a picker offers of people on an event's list: name and delegation, and nothing else of them. */
export const searchablePeople = (people: readonly { id: string; name: string; groupName?: string }[]): Candidate[] =>
  withSearchKeys(people.map(({ id, name, groupName = "" }) => ({ id, name, unit: groupName })))
