import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { Seat } from "@/lib/core/venues/schema"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { SeatingSeat, SeatMove } from "../schema"
import type { MoveRefusal } from "../schema/refusals"

export type MovesState = {
  seats: readonly SeatingSeat[]
  seatOf: ReadonlyMap<string, Seat>
  nameOf: ReadonlyMap<string, string>
  attendIds: ReadonlySet<string>
}

/** The result of several moves: who leaves a seat, and who sits where afterwards. */
export type DecidedMoves = { leave: string[]; sit: SeatingSeat[] }

/**
 * Checks moves that belong together (a swap is two moves); they are made all or none. Every person must still be where
 * the move says (`seated_elsewhere_meanwhile`), must not be locked and must take part. The target seat must exist, be
 * usable, and be free after all have left their seats (`seat_taken`, with the person who sits there).
 */
export function decideMoves(state: MovesState, moves: readonly SeatMove[]): Outcome<DecidedMoves, MoveRefusal> {
  const current = new Map(state.seats.map((seat) => [seat.participationId, seat]))
  const moving = new Set(moves.map((move) => move.participationId))
  const taken = new Map(
    state.seats.filter((seat) => !moving.has(seat.participationId)).map((seat) => [seat.seatId, seat]),
  )
  const decided: DecidedMoves = { leave: [], sit: [] }
  const seen = new Set<string>()
  for (const { participationId, from, to, reason } of moves) {
    const name = state.nameOf.get(participationId)
    if (name === undefined) return refuse({ code: "no_such_person" })
    const place = current.get(participationId)
    if (seen.has(participationId) || (place?.seatId ?? null) !== from) {
      return refuse({ code: "seated_elsewhere_meanwhile", name })
    }
    seen.add(participationId)
    if (place?.locked) return refuse({ code: "person_locked", name })
    if (place) decided.leave.push(participationId)
    if (to === null) continue
    if (!state.attendIds.has(participationId)) return refuse({ code: "not_at_this_meeting", name })
    const seat = state.seatOf.get(to)
    if (!seat) return refuse({ code: "no_such_seat" })
    if (seat.blocked) return refuse({ code: "seat_blocked", ...seatValues(seatName(seat)) })
    const other = taken.get(to)
    if (other) {
      const by = state.nameOf.get(other.participationId) ?? ""
      return refuse({ code: "seat_taken", by, user: "", known: "no", ...seatValues(seatName(seat)) })
    }
    const sit = { participationId, seatId: to, locked: false, reason }
    taken.set(to, sit)
    decided.sit.push(sit)
  }
  return accept(decided)
}

/** The moves that turn one plan into another. Locked people are left out. */
export function movesBetween(before: readonly SeatingSeat[], after: readonly SeatingSeat[]): SeatMove[] {
  const was = new Map(before.map((seat) => [seat.participationId, seat]))
  const is = new Map(after.map((seat) => [seat.participationId, seat]))
  const moves: SeatMove[] = []
  for (const participationId of new Set([...was.keys(), ...is.keys()])) {
    const from = was.get(participationId)
    const to = is.get(participationId)
    if (from?.seatId === to?.seatId || from?.locked) continue
    moves.push({ participationId, from: from?.seatId ?? null, to: to?.seatId ?? null, reason: to?.reason ?? null })
  }
  return moves
}

/** Applies moves that have been checked. */
export function afterMoves(seats: readonly SeatingSeat[], moves: readonly SeatMove[]): SeatingSeat[] {
  const moving = new Set(moves.map((move) => move.participationId))
  return [
    ...seats.filter((seat) => !moving.has(seat.participationId)),
    ...moves.flatMap(({ participationId, to, reason }) =>
      to === null ? [] : [{ participationId, seatId: to, locked: false, reason }],
    ),
  ]
}
