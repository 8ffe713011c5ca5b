import { inWalkingOrder } from "@/lib/core/venues/rules/walking-order"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatTaken } from "../../schema"

/**
 * The change at one seat: the card to remove (and its new seat, null = none) and the card to place (and its old seat,
 * null = new).
 */
export type SeatTurn = {
  seatId: string
  area: string
  away: { participationId: string; to: string | null } | null
  put: { participationId: string; from: string | null } | null
}

export type ChangeOver = {
  /** Only seats whose card changes, in walking order. */
  seats: SeatTurn[]
  counts: { away: number; moved: number; placed: number; kept: number }
}

/** The change from one meeting to the next in the same room. `change` null: one of them has no plan (`missing`). */
export type RoomTurn = {
  before: { title: string; to: number | null }
  after: { title: string; from: number | null }
  change: ChangeOver | null
  missing: string
}

/**
 * 换场: the cards to change between two meetings in one room. A card needed at both meetings
 * on different seats is moved and counted once. A card not needed any more is removed; `placed` ones are new.
 */
export function changeOver(
  before: readonly SeatTaken[],
  after: readonly SeatTaken[],
  geometry: HallGeometry,
): ChangeOver {
  const was = new Map(before.map((seat) => [seat.participationId, seat.seatId]))
  const is = new Map(after.map((seat) => [seat.participationId, seat.seatId]))
  const satBefore = new Map(before.map((seat) => [seat.seatId, seat.participationId]))
  const sitsAfter = new Map(after.map((seat) => [seat.seatId, seat.participationId]))
  const area = new Map(geometry.seats.map((seat) => [seat.id, seat.area]))
  const touched = [...new Set([...satBefore.keys(), ...sitsAfter.keys()])]
  const changed = touched.filter((seatId) => satBefore.get(seatId) !== sitsAfter.get(seatId))
  const seats = inWalkingOrder(changed, (seatId) => seatId, geometry).map((seatId): SeatTurn => {
    const goes = satBefore.get(seatId)
    const comes = sitsAfter.get(seatId)
    return {
      seatId,
      area: area.get(seatId) ?? "",
      away: goes === undefined ? null : { participationId: goes, to: is.get(goes) ?? null },
      put: comes === undefined ? null : { participationId: comes, from: was.get(comes) ?? null },
    }
  })
  const moved = [...was].filter(([id, seatId]) => is.has(id) && is.get(id) !== seatId).length
  return {
    seats,
    counts: {
      away: [...was.keys()].filter((id) => !is.has(id)).length,
      moved,
      placed: [...is.keys()].filter((id) => !was.has(id)).length,
      kept: [...was].filter(([id, seatId]) => is.get(id) === seatId).length,
    },
  }
}

/** `usable`: the minutes left after the room has been cleared. Placing cards is part of setting up. */
export type ChangeOverTime = { gap: number; clear: number; usable: number; people: number | null }

/**
 * How many people are needed if each changes `rate` cards per minute. `people` null: there is no time at all. Minutes
 * since the epoch. Null when a meeting is not scheduled.
 */
export function changeOverTime(
  endsAt: number | null,
  startsAt: number | null,
  clear: number,
  { away, moved, placed }: ChangeOver["counts"],
  rate: number,
): ChangeOverTime | null {
  if (endsAt === null || startsAt === null) return null
  const gap = startsAt - endsAt
  const usable = Math.max(0, gap - clear)
  const cards = away + moved + placed
  const people = cards === 0 ? 0 : usable === 0 ? null : Math.ceil(cards / (usable * rate))
  return { gap, clear, usable, people }
}
