import { longestRising } from "@/lib/kernel/rising"

/** The smallest set of people who must move to get from one order to the other. Both lists contain the same people. */
export function movedBetween(present: readonly { id: string }[], other: readonly { id: string }[]): Set<string> {
  const place = new Map(other.map(({ id }, index) => [id, index]))
  const kept = longestRising(present.map(({ id }) => place.get(id) ?? 0))
  return new Set(present.filter((_, index) => !kept.has(index)).map(({ id }) => id))
}
