import type { Participant } from "@/lib/core/people/schema"
import type { SeatChange } from "../../schema/change"

/**
 * The ranks after changes, as when a list is edited by hand: somebody who gets rank r is inserted there, and those in
 * between move by one. Returns only changed ranks: participation id → new rank. Ranks may have gaps.
 */
export function changedRanks(people: readonly Participant[], changes: SeatChange["ranks"]): Map<string, number> {
  if (changes.length === 0) return new Map()
  const rank = new Map(people.flatMap(({ id, rank: given }) => (given === null ? [] : [[id, given] as const])))
  const known = new Set(people.map(({ id }) => id))
  for (const { participationId: id, rank: to } of changes) {
    if (!known.has(id)) continue
    const from = rank.get(id)
    rank.delete(id)
    const others = [...rank.entries()].sort((a, b) => a[1] - b[1])
    if (from !== undefined && from < to) {
      for (const [other, at] of others) if (at > from && at <= to) rank.set(other, at - 1)
    } else {
      let taken = to
      for (const [other, at] of others) {
        if (at < to) continue
        if (at > taken) break
        rank.set(other, at + 1)
        taken = at + 1
      }
    }
    rank.set(id, to)
  }
  const was = new Map(people.map((person) => [person.id, person.rank]))
  return new Map([...rank].filter(([id, now]) => was.get(id) !== now))
}
