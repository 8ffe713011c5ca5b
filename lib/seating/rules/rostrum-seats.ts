import type { Seat } from "@/lib/core/venues/schema"
import { evenRow, type ParityRule, rostrumOrder } from "./rostrum"

/**
 * The seats that `count` people take in one rostrum row, in rank order (index 0 = rank 1). They sit together around the
 * middle line, leaving seats at both ends free. Of two equally centred positions, takes the one with no. 1 nearest to
 * the middle line. If an aisle divides the row in the middle, no. 1 of an odd number sits beside it, on the side given
 * by the rule for even rows. A rule that puts no. 1 on the line takes precedence. `seats`: the usable seats of the row
 * as seen from the hall, from left to right, at least `count`.
 */
export const rostrumSeats = (seats: readonly Seat[], count: number, axis: number, rule: ParityRule): Seat[] =>
  rostrumWindows(seats, count, axis, rule)[0] ?? []

/**
 * All equally centred positions of `count` people in a row, each as seats in rank order, the one used by rostrumSeats
 * first. There are two when an even number of people sits in a row with an odd number of seats, or the reverse.
 */
export function rostrumWindows(seats: readonly Seat[], count: number, axis: number, rule: ParityRule): Seat[][] {
  const order = rostrumOrder(count, rule)
  const first = order.indexOf(1)
  const { mirrored, firstOnAxis } = evenRow(rule)
  const places: { start: number; cost: readonly number[] }[] = []
  for (let start = 0; start + count <= seats.length; start++) {
    const left = seats[start]
    const right = seats[start + count - 1]
    const firstSeat = seats[start + first]
    if (!left || !right || !firstSeat) continue
    const balance = Math.abs((left.x + right.x) / 2 - axis)
    const centre = Math.abs(firstSeat.x - axis)
    const wrongSide = mirrored ? axis - firstSeat.x : firstSeat.x - axis
    places.push({
      start,
      cost: [...(firstOnAxis ? [centre, balance] : [balance, centre]), wrongSide],
    })
  }
  const best = places.reduce<(typeof places)[number] | null>(
    (chosen, place) => (!chosen || cheaper(place.cost, chosen.cost) ? place : chosen),
    null,
  )
  if (!best) return []
  const alike = places.filter((place) => place !== best && Math.abs((place.cost[0] ?? 0) - (best.cost[0] ?? 0)) <= SAME)
  return [best, ...alike].map(({ start }) => {
    const ranked: Seat[] = []
    for (const [index, rank] of order.entries()) {
      const seat = seats[start + index]
      if (seat) ranked[rank - 1] = seat
    }
    return ranked
  })
}

/** Smaller differences, in seats, are ignored. */
const SAME = 0.01

/** Lexicographic. */
function cheaper(a: readonly number[], b: readonly number[]): boolean {
  for (let index = 0; index < a.length; index++) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0)
    if (Math.abs(difference) > SAME) return difference < 0
  }
  return false
}
