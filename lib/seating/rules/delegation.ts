import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import { firstStrokes } from "@/lib/core/people/rules/name-order"
import type { Participant } from "@/lib/core/people/schema"
import type { SeatGiven, SeatHold, SeatingCustoms, SeatReason } from "../schema"
import type { FillingOrder } from "../schema/orders"
import { type Exits, exitFinder } from "./exits"
import type { GridSeat } from "./grid"
import { holdBeside } from "./hold"
import { fillingSequence, middleOf } from "./orders/filling"
import { inBands } from "./rotation/bands"
import { memberShift, movedOn, turnOf } from "./rotation/turn"

export type InsideOrder = {
  insideOrder: FillingOrder
  headsInFront: boolean
  deputyHeadsNext: boolean
  rotateMembers: boolean
  customs: SeatingCustoms
}

/**
 * Seats one delegation in its block: the head in front, then deputy heads, people who need an exit near one, everybody
 * else in the order of names along the chosen filling order. A companion gets the nearest free seat. Rotation moves the
 * front part of the list to the back. "In front" is where the filling order enters the first row. `seats` must be
 * enough for the members and their companions.
 */
export function seatDelegation(
  name: string,
  members: readonly Participant[],
  seats: readonly GridSeat[],
  order: InsideOrder,
  rank: ReadonlyMap<string, number>,
  exits: Exits,
): { given: SeatGiven[]; holds: SeatHold[] } {
  const given: SeatGiven[] = []
  const holds: SeatHold[] = []
  const turn = turnOf(order.customs)
  const walk = fillingSequence(seats, order.insideOrder, middleOf(seats))
  const sequence = order.rotateMembers ? inBands(walk, turn) : walk
  const byRow = [...sequence].sort((a, b) => a.row - b.row)
  const free = new Set(sequence)
  const give = (person: Participant, seat: GridSeat | undefined, reason: SeatReason): void => {
    if (!seat) return
    free.delete(seat)
    given.push({ seatId: seat.seat.id, participationId: person.id, reason })
    holdBeside(person, seat, free, holds)
  }
  const named = [...members].sort((a, b) => (rank.get(a.id) ?? 0) - (rank.get(b.id) ?? 0))
  const heads = order.headsInFront ? named.filter(isHead) : []
  const deputies = order.headsInFront && order.deputyHeadsNext ? named.filter(isDeputyHead) : []
  const next = (places: readonly GridSeat[]): GridSeat | undefined => places.find((place) => free.has(place))
  for (const person of heads) {
    give(person, next(byRow), { code: "head_in_front", delegation: name, duty: person.duty })
  }
  for (const person of deputies) {
    give(person, next(byRow), { code: "deputy_head_next", delegation: name, duty: person.duty })
  }
  const placed = new Set([...heads, ...deputies])
  const rest = named.filter((person) => !placed.has(person))
  const nearestExit = exitFinder(free, exits)
  for (const person of rest.filter((member) => member.nearExit || member.wheelchair)) {
    const exit = nearestExit()
    give(person, exit?.place, { code: "near_exit", door: exit?.door ?? "" })
  }
  const listed = rest.filter((person) => !(person.nearExit || person.wheelchair))
  const shift = order.rotateMembers ? memberShift(listed.length, turn) : 0
  const ordinary = movedOn(listed, shift)
  let at = 0
  for (const [index, person] of ordinary.entries()) {
    while (at < sequence.length && !free.has(sequence[at] as GridSeat)) at++
    give(person, sequence[at], positionReason(name, ordinary, index, shift, order.customs))
  }
  return { given, holds }
}

function positionReason(
  delegation: string,
  ordered: readonly Participant[],
  index: number,
  shift: number,
  customs: SeatingCustoms,
): SeatReason {
  const after = ordered[index - 1]?.name ?? ""
  const before = ordered[index + 1]?.name ?? ""
  const place = { delegation, position: index + 1, of: ordered.length, after, before }
  if (shift > 0) {
    const listed = ((index + shift) % ordered.length) + 1
    return { code: "rotated_position", ...place, listed, session: turnOf(customs).session, shift }
  }
  const person = ordered[index]
  if (customs.strokeRule === "published" || !person) return { code: "list_position", ...place }
  return { code: "stroke_position", ...place, ...firstStrokes(person, customs) }
}
