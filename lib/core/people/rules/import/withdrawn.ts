import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Ask } from "@/lib/core/imports/rules/judge"
import { readLeftOut } from "@/lib/core/imports/rules/read-rows"
import { certainMatches, identify, PersonIndex, type PersonMatch } from "@/lib/core/names/rules/same-person"
import { type FileNote, listing } from "@/lib/kernel/file-note"
import { fingerprint } from "@/lib/kernel/fingerprint"
import type { ListedPerson } from "../../schema"
import { stillListed } from "../entry-kind"
import type { PersonRow } from "./columns"
import { type Entry, entriesOf } from "./entry"

export const IDENTIFYING = ["familyName", "givenName", "name", "sex", "groupName", "unit", "phone", "email"] as const

const isLikely = ({ verdict, email }: PersonMatch<ListedPerson>): boolean =>
  verdict === "namesake" || (verdict === "renamed" && email === "agrees")

/** The listed people whom the `gone` rows mean, unless a valid row has `matched` them or a stopped one of `entries` may mean them. */
export function findWithdrawn(
  gone: readonly PersonRow[],
  existing: readonly ListedPerson[],
  entries: readonly Entry[],
  matched: readonly (ListedPerson | null)[],
): ListedPerson[] {
  if (gone.length === 0 || existing.length === 0) return []
  const index = PersonIndex.of(existing)
  function candidates({ values }: Entry): ListedPerson[] {
    const matches = index.find(identify(values))
    const certain = certainMatches(matches)
    return certain.length > 0 ? certain : matches.filter(isLikely).map(({ item }) => item)
  }
  const coming = new Set([...matched, ...entries.filter(({ row }) => row.isStopped).flatMap(candidates)])
  const rows = gone.map((row) => readLeftOut(row, IDENTIFYING))
  const meant = entriesOf(rows, { category: "DEPUTY" })
    .map((entry) => candidates(entry).filter((person) => !coming.has(person)))
    .filter(({ length }) => length === 1)
  return stillListed([...new Set(meant.flat())])
}

const label = ({ name, groupName, unit }: ListedPerson): string => [name, groupName || unit].filter(Boolean).join(" · ")

/** Asks once whether to take these people off the list, and warns of those whose ids are `unremovable`. Returns the ids to remove. */
export function askWithdrawn(
  people: readonly ListedPerson[],
  unremovable: ReadonlySet<string>,
  ask: Ask,
): { removed: string[]; notes: FileNote[] } {
  const notes = listing("people_withdrawn_kept", people.filter(({ id }) => unremovable.has(id)).map(label))
  const free = people.filter(({ id }) => !unremovable.has(id))
  if (free.length === 0) return { removed: [], notes }
  const ids = free.map(({ id }) => id)
  const answer = ask({
    // The answer holds only for the people whom the question named.
    key: `people_withdrawn:${fingerprint(ids.join())}`,
    code: "people_withdrawn",
    data: { people: free.length, names: { list: free.map(label) } },
    options: plainOptions("takeOffList", "keepOnList"),
    lasting: [],
  })
  return { removed: answer === "takeOffList" ? ids : [], notes }
}
