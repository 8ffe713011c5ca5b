import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { SeatingSeat, SeatMove } from "../schema"

export type PartyTarget = { readonly seatId: string } | { readonly tableId: string }
export type PartyRefusal =
  | { readonly code: "no_room_at_table"; readonly count: number }
  | { readonly code: "person_locked"; readonly name: string }

type Plan = {
  readonly geometry: HallGeometry
  readonly seats: readonly SeatingSeat[]
  readonly nameOf: (participationId: string) => string
  /** Everybody of a person's party, with that person. */
  readonly partyOf: (participationId: string) => readonly string[]
}
/** Who sits on each taken seat. */
type Sitting = ReadonlyMap<string, string>

/** Seats people from the first of these seats on. Whoever is in the way moves along to the next free seats. Null if they cannot. */
function pushedIn(sitting: Sitting, ids: readonly string[], line: readonly Seat[], locked: ReadonlySet<string>) {
  const changed = new Map<string, string>()
  const waiting = [...ids]
  for (const seat of line) {
    const there = sitting.get(seat.id)
    if (seat.blocked || (there !== undefined && locked.has(there))) return null
    if (there !== undefined) waiting.push(there)
    changed.set(seat.id, waiting.shift() ?? "")
    if (waiting.length === 0) return changed
  }
  return null
}

/** The way to seat people side by side that moves the fewest others. At a seat, one of them must get that seat. */
function seatedAt(
  { geometry, seats }: Plan,
  sitting: Sitting,
  ids: readonly string[],
  target: PartyTarget,
): Sitting | null {
  const locked = new Set(seats.filter((seat) => seat.locked).map(({ participationId }) => participationId))
  const isTarget = (seat: Seat): boolean =>
    "seatId" in target ? seat.id === target.seatId : seat.table === target.tableId
  let best: { changed: Sitting; cost: number } | null = null
  for (const { seats: run, isRing } of seatRuns(geometry).filter((candidate) => candidate.seats.some(isTarget)))
    for (const order of [run, [...run].reverse()])
      for (const [start, first] of order.entries()) {
        // Starting on a free seat never pushes anybody away from their neighbour.
        if (sitting.has(first.id)) continue
        const line = [...order.slice(start), ...(isRing ? order.slice(0, start) : [])]
        const place = line.slice(0, ids.length).findIndex(isTarget)
        const changed = place < 0 ? null : pushedIn(sitting, ids, line, locked)
        const cost = (changed?.size ?? 0) * 100 + place
        if (changed && (!best || cost < best.cost)) best = { changed, cost }
      }
  return best && new Map([...sitting, ...best.changed])
}

/**
 * The moves that seat people side by side at a seat or a table. Others at the table move along if that makes room. Whoever has
 * the seat changes places with them, with their party, or loses the seat to people who had none.
 */
export function placeParty(plan: Plan, ids: readonly string[], target: PartyTarget): Outcome<SeatMove[], PartyRefusal> {
  const seatOf = new Map(plan.seats.map(({ participationId, seatId }) => [participationId, seatId]))
  const there = plan.seats.find(({ seatId }) => "seatId" in target && seatId === target.seatId)?.participationId
  const [lead = ""] = ids
  if (there === lead) return accept([])
  // Two of one party simply change places, as does somebody who is moved without their party.
  const isWithin = there !== undefined && ids.includes(there) && seatOf.has(lead)
  const moving = isWithin ? [lead] : ids
  const isAlone = moving.length < plan.partyOf(lead).length
  const displaced =
    there === undefined || moving.includes(there)
      ? []
      : isAlone
        ? [there]
        : plan.partyOf(there).filter((id) => seatOf.has(id))
  const leaving = new Set([...moving, ...displaced])
  const locked = plan.seats.find((seat) => seat.locked && leaving.has(seat.participationId))
  if (locked) return refuse({ code: "person_locked", name: plan.nameOf(locked.participationId) })
  const others = new Map([...seatOf].filter(([id]) => !leaving.has(id)).map(([id, seatId]) => [seatId, id]))
  const home = seatOf.get(lead)
  const arrived = seatedAt(plan, others, moving, target)
  const after = arrived && displaced.length > 0 && home ? seatedBack(plan, arrived, displaced, home) : arrived
  if (!after) return refuse({ code: "no_room_at_table", count: moving.length })
  const goals = new Map(Array.from(after, ([seatId, id]) => [id, seatId]))
  const moves = [...new Set([...leaving, ...goals.keys()])].map(
    (id): SeatMove => ({ participationId: id, from: seatOf.get(id) ?? null, to: goals.get(id) ?? null, reason: null }),
  )
  return accept(moves.filter(({ from, to }) => from !== to))
}

function seatedBack(plan: Plan, sitting: Sitting, ids: readonly string[], seatId: string): Sitting | null {
  const tableId = plan.geometry.seats.find(({ id }) => id === seatId)?.table
  return seatedAt(plan, sitting, ids, { seatId }) ?? (tableId ? seatedAt(plan, sitting, ids, { tableId }) : null)
}
