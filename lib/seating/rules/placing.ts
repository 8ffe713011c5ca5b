import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { SeatingSeat, SeatMove } from "../schema"
import type { PlaceIndex, PlaceRefusal } from "../schema/placing"
import { goalsAtTable, inSittingOrder, seatsFrom } from "./placing-tables"

/** Who sits where in a hall; `rows` by hallRows. */
export const placeIndex = (
  seatOf: PlaceIndex["seatOf"],
  rows: PlaceIndex["rows"],
  seats: readonly SeatingSeat[],
): PlaceIndex => ({
  seatOf,
  rows,
  taken: new Map(seats.map((seat) => [seat.seatId, seat])),
  placeOf: new Map(seats.map((seat) => [seat.participationId, seat])),
})

const rowKey = (area: string, row: number): string => `${area}/${row}`

/** The rows of a hall by area and index, each from left to right as seen from the hall. */
export function hallRows(geometry: HallGeometry): Map<string, Seat[]> {
  const rows = new Map<string, Seat[]>()
  for (const seat of geometry.seats) {
    const row = rows.get(rowKey(seat.area, seat.rowIndex))
    if (row) row.push(seat)
    else rows.set(rowKey(seat.area, seat.rowIndex), [seat])
  }
  for (const row of rows.values()) row.sort((a, b) => a.x - b.x || a.y - b.y)
  return rows
}

export type Placing = {
  /** The people who move, the selected one first. The others keep their positions relative to that person. */
  participationIds: readonly string[]
  to: string
}

/** The moves to make, the seats that will be taken, and the people who give way. */
export type PlacingResult = { moves: SeatMove[]; targets: string[]; displaced: string[] }

/** Rows that are offset by less than a seat (an aisle, a staggered row) still count as aligned. */
const ASIDE = 0.95

/**
 * Decides where people sit when one of them is placed on a seat: a single person, or a block that keeps its shape
 * (rows, gaps; aisles are skipped; for round tables see placing-tables.ts). The people who sit there take the seats
 * that become free, so two blocks swap places; if the new people had no seat, they lose theirs. All or none. People
 * without a seat fill the free seats from there on.
 */
export function decidePlacing(
  index: PlaceIndex,
  { participationIds, to }: Placing,
): Outcome<PlacingResult, PlaceRefusal> {
  const target = index.seatOf.get(to)
  const [lead] = participationIds
  if (!target || lead === undefined) return refuse({ code: "not_one_block" })
  const goals =
    participationIds.length === 1 ? accept(new Map([[lead, target]])) : blockGoals(index, participationIds, target)
  if (!goals.ok) return goals
  const filled = new Map<string, string>()
  for (const [participationId, seat] of goals.value) {
    if (index.placeOf.get(participationId)?.locked) return refuse({ code: "person_locked", participationId })
    if (seat.blocked) return refuse({ code: "seat_blocked", seatId: seat.id })
    filled.set(seat.id, participationId)
  }
  const moves: SeatMove[] = []
  const displaced: string[] = []
  for (const [seatId, participationId] of filled) {
    const from = index.placeOf.get(participationId)?.seatId ?? null
    if (from !== seatId) moves.push({ participationId, from, to: seatId, reason: null })
    const other = index.taken.get(seatId)
    if (!other || goals.value.has(other.participationId)) continue
    if (other.locked) return refuse({ code: "person_locked", participationId: other.participationId })
    displaced.push(other.participationId)
    moves.push({
      participationId: other.participationId,
      from: seatId,
      to: freedFor(index, filled, seatId),
      reason: null,
    })
  }
  return accept({ moves, targets: [...filled.keys()], displaced })
}

/** The free seat for the person who has to leave `seatId`. If that seat is taken again, follows the chain. */
function freedFor(index: PlaceIndex, filled: ReadonlyMap<string, string>, seatId: string): string | null {
  let at: string | null = seatId
  while (at !== null) {
    const comer = filled.get(at)
    if (comer === undefined) return at
    at = index.placeOf.get(comer)?.seatId ?? null
  }
  return null
}

function blockGoals(
  index: PlaceIndex,
  participationIds: readonly string[],
  target: Seat,
): Outcome<Map<string, Seat>, PlaceRefusal> {
  const members = participationIds.map((id) => ({ id, seat: index.seatOf.get(index.placeOf.get(id)?.seatId ?? "") }))
  if (members.every((member) => !member.seat)) return fillFrom(index, participationIds, target)
  const tables = atRoundTable(target) || members.some(({ seat }) => seat && atRoundTable(seat))
  if (tables && members.every(({ seat }) => seat)) return goalsAtTable(index, participationIds, target)
  const lead = members[0]?.seat
  if (!lead || members.some(({ seat }) => seat?.area !== lead.area)) return refuse({ code: "not_one_block" })
  const byRow = new Map<number, { id: string; seat: Seat }[]>()
  for (const { id, seat } of members) {
    if (!seat) continue
    const row = byRow.get(seat.rowIndex)
    if (row) row.push({ id, seat })
    else byRow.set(seat.rowIndex, [{ id, seat }])
  }
  const goals = new Map<string, Seat>()
  for (const [rowIndex, own] of byRow) {
    const row = index.rows.get(rowKey(target.area, target.rowIndex + rowIndex - lead.rowIndex)) ?? []
    // The person nearest to the selected one's column determines the position of the row; the others follow seat by
    // seat.
    const first = own.reduce((a, b) => (Math.abs(b.seat.x - lead.x) < Math.abs(a.seat.x - lead.x) ? b : a))
    const wanted = first.seat.x + target.x - lead.x
    const at = row.reduce((best, seat, place) => {
      const nearest = row[best]
      return nearest && Math.abs(nearest.x - wanted) <= Math.abs(seat.x - wanted) ? best : place
    }, 0)
    const base = row[at]
    for (const { id, seat } of own) {
      const goal = row[at + seat.seatIndex - first.seat.seatIndex]
      if (!base || Math.abs(base.x - wanted) > ASIDE || !goal)
        return refuse({ code: "beyond_seats", participationId: id })
      goals.set(id, goal)
    }
  }
  // The selected person stays first.
  return accept(new Map(participationIds.flatMap((id) => (goals.has(id) ? [[id, goals.get(id) as Seat]] : []))))
}

/** Places people without a seat on free seats, from this one on along the rows of its section. */
function fillFrom(
  index: PlaceIndex,
  participationIds: readonly string[],
  target: Seat,
): Outcome<Map<string, Seat>, PlaceRefusal> {
  const goals = new Map<string, Seat>()
  const waiting = [...participationIds]
  for (let rowIndex = target.rowIndex; waiting.length > 0; rowIndex++) {
    const row = index.rows.get(rowKey(target.area, rowIndex))
    if (!row) break
    for (const seat of rowIndex === target.rowIndex ? seatsFrom(row, target) : inSittingOrder(row)) {
      if (seat.blocked || index.taken.has(seat.id)) continue
      const id = waiting.shift()
      if (id === undefined) break
      goals.set(id, seat)
    }
  }
  const [left] = waiting
  return left === undefined ? accept(goals) : refuse({ code: "beyond_seats", participationId: left })
}
