import type { Cover, Covered } from "@/lib/core/contracts/coverage"
import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"

export type PersonCover = { readonly person: Participant; readonly covers: readonly Cover[] }
export type GroupCover = {
  /** The id of a delegation or work group, or a category for those who are in none. */
  readonly key: string
  readonly people: readonly PersonCover[]
  /** For each column, how many people are in each state. */
  readonly counts: readonly Readonly<Record<Cover, number>>[]
}

export const holesOf = ({ covers }: PersonCover): number => covers.filter((cover) => cover === "hole").length

/** Everybody against every column, by group in the order of the list. */
export function coverTable(people: readonly Participant[], columns: readonly Pick<Covered, "coverOf">[]): GroupCover[] {
  const covered = people.map((person) => ({ person, covers: columns.map((column) => column.coverOf(person.id)) }))
  return Array.from(
    groupedBy(covered, ({ person }) => person.groupId ?? person.category),
    ([key, own]) => ({
      key,
      people: own,
      counts: columns.map((_, at) => {
        const counts = { has: 0, waiting: 0, hole: 0, none: 0 }
        for (const { covers } of own) counts[covers[at] ?? "none"]++
        return counts
      }),
    }),
  )
}
