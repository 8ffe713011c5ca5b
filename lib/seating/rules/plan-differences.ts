import type { SeatTaken } from "../schema"

/** A person whose seat differs between two versions; null = no seat. */
export type PlanDifference = { participationId: string; before: string | null; after: string | null }

export type PlanComparison = {
  moved: PlanDifference[]
  came: PlanDifference[]
  left: PlanDifference[]
  same: number
}

/**
 * Compares two versions of a plan person by person, locked or not. Sorted by `order` (seat ids in walking order): by
 * the current seat, or the old one for people who have lost theirs.
 */
export function comparePlans(
  before: readonly SeatTaken[],
  after: readonly SeatTaken[],
  order: readonly string[],
): PlanComparison {
  const was = new Map(before.map((seat) => [seat.participationId, seat.seatId]))
  const is = new Map(after.map((seat) => [seat.participationId, seat.seatId]))
  const place = new Map(order.map((seatId, index) => [seatId, index]))
  const comparison: PlanComparison = { moved: [], came: [], left: [], same: 0 }
  for (const participationId of new Set([...is.keys(), ...was.keys()])) {
    const difference = {
      participationId,
      before: was.get(participationId) ?? null,
      after: is.get(participationId) ?? null,
    }
    if (difference.before === difference.after) comparison.same++
    else if (difference.before === null) comparison.came.push(difference)
    else if (difference.after === null) comparison.left.push(difference)
    else comparison.moved.push(difference)
  }
  const at = ({ before, after }: PlanDifference): number => place.get(after ?? before ?? "") ?? order.length
  for (const list of [comparison.moved, comparison.came, comparison.left])
    list.sort((a, b) => at(a) - at(b) || (a.participationId < b.participationId ? -1 : 1))
  return comparison
}
