import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { withoutPicture } from "@/lib/core/venues/rules/picture"
import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { HallDescription, HallGeometry, Seat } from "@/lib/core/venues/schema"
import type { SeatHold, SeatingSeat } from "../schema"

/** The name of a seat. Positions differ between halls, but people know their seat as "7 排 5 座". */
const called = (seat: Seat): string => `${seat.area === "stage" ? "stage" : seat.area}/${seat.rowLabel}/${seat.label}`

export type MovedPlan = { seats: SeatingSeat[]; holds: SeatHold[]; lost: string[] }

/**
 * Transfers a plan to another hall. People whose seat (section, row and number) exists there and is usable keep it,
 * with its lock. `lost`: people who lose their seat.
 */
export function planInOtherHall(
  seats: readonly SeatingSeat[],
  holds: readonly SeatHold[],
  from: HallGeometry,
  to: HallGeometry,
): MovedPlan {
  const names = new Map(from.seats.map((seat) => [seat.id, called(seat)]))
  const there = new Map(to.seats.filter((seat) => !seat.blocked).map((seat) => [called(seat), seat.id]))
  const goes = (seatId: string): string | undefined => there.get(names.get(seatId) ?? "")
  const moved: MovedPlan = { seats: [], holds: [], lost: [] }
  for (const seat of seats) {
    const seatId = goes(seat.seatId)
    if (seatId === undefined) moved.lost.push(seat.participationId)
    else moved.seats.push({ ...seat, seatId })
  }
  const kept = new Set(moved.seats.map((seat) => seat.participationId))
  for (const hold of holds) {
    const seatId = goes(hold.seatId)
    if (seatId !== undefined && kept.has(hold.forParticipationId)) moved.holds.push({ ...hold, seatId })
  }
  return moved
}

/** Whether a session takes its layout to another room. Tables that were laid out for it go along. Rows belong to their room. */
export const takesLayoutAlong = (layout: HallDescription | null): layout is HallDescription =>
  layout !== null && hallGeometry(layout).seats.some(atRoundTable)

/** The layout that a session with this one of its own has in another room, and its geometry. Null: it follows that room. */
export function layoutInOtherRoom(
  own: HallDescription | null,
  room: HallDescription,
): { layout: HallDescription | null; geometry: HallGeometry } {
  const layout = takesLayoutAlong(own) ? { ...withoutPicture(own), name: room.name } : null
  return { layout, geometry: hallGeometry(layout ?? room) }
}
