import type { HallDescription } from "../schema"
import { hallGeometry } from "./geometry"

export type SeatTaken = { seatId: string }

/**
 * The taken seats that cannot be used in the new hall: removed ones, and those that are now out of use. Compares ids,
 * so renumbered seats are not included.
 */
export function lostSeats<T extends SeatTaken>(
  before: HallDescription | null,
  after: HallDescription,
  taken: readonly T[],
): T[] {
  const usable = new Map(hallGeometry(after).seats.map((seat) => [seat.id, !seat.blocked]))
  const blockedBefore = new Set(
    (before ? hallGeometry(before).seats : []).flatMap((seat) => (seat.blocked ? [seat.id] : [])),
  )
  return taken.filter(({ seatId }) => {
    const now = usable.get(seatId)
    return now === undefined || (!now && !blockedBefore.has(seatId))
  })
}
