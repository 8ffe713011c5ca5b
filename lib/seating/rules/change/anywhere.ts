import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatGiven } from "../../schema"
import { companySeats, giveAccessible } from "../accessible"
import { withClosed } from "../closed-seats"
import { partiesOf, partyIdsByMember } from "../parties"
import { numberedTables } from "../tables/claims"
import { seatTables } from "../tables/seat-tables"
import { seatsByGivenRank } from "../top-table"
import { slotMap } from "./slots"
import type { SortedOut } from "./sort-out"

/** A neighbour sits closer than this, in seats. Having one is worth sitting that much further from the group. */
const BESIDE = 1.5

/** The accessible seats on the floor that are neither taken nor kept for a companion. */
export function freeAccessibleSeats({ input, holds }: SortedOut, at: ReadonlyMap<string, string>): Seat[] {
  const taken = new Set([...at.values(), ...holds.map(({ seatId }) => seatId)])
  return input.geometry.seats.filter(
    ({ id, area, accessible, blocked }) => accessible && !blocked && area !== "stage" && !taken.has(id),
  )
}

/** Gives those of `ids` who use a wheelchair the free accessible seats nearest to their own people. Adds to `at`. */
export function seatWheelchairUsers(plan: SortedOut, ids: readonly string[], at: Map<string, string>): SeatGiven[] {
  const { participants, geometry } = plan.input
  const users = participants.filter(({ id, wheelchair }) => wheelchair && ids.includes(id))
  if (users.length === 0) return []
  const seats = Array.from(at, ([participationId, seatId]) => ({ participationId, seatId }))
  const companyOf = companySeats(participants, seats, geometry)
  const given = giveAccessible(
    users.map((person) => ({ id: person.id, company: companyOf(person), allows: () => true })),
    freeAccessibleSeats(plan, at),
  )
  for (const { participationId, seatId } of given) at.set(participationId, seatId)
  return given
}

/** Seats these people in whole parties on free seats, and moves nobody. Adds to `at`. */
function seatParties(
  { input, holds, reserves }: SortedOut,
  people: readonly Participant[],
  at: Map<string, string>,
): void {
  if (people.length === 0) return
  const geometry = withClosed(
    input.geometry,
    [...holds, ...reserves].map(({ seatId }) => seatId),
  )
  const taken = Array.from(at, ([participationId, seatId]) => ({ participationId, seatId }))
  const { given } = seatTables({ ...input, geometry }, people, taken, false)
  for (const { participationId, seatId } of given) at.set(participationId, seatId)
}

/**
 * Seats newcomers for whom their block has no room: on the free hall seat nearest to their own people, or else on the first
 * one. Accessible seats go only to wheelchair users, and kept seats stay free. Parties get neighbouring seats if there are any.
 * At numbered tables, `seatTables` decides alone. Adds to `at`.
 */
export function seatAnywhere(plan: SortedOut, at: Map<string, string>): void {
  const byGivenRank = seatsByGivenRank(plan.input.customs)
  const without = [...plan.waiting, ...(byGivenRank || plan.input.isSettled ? plan.at.keys() : [])].filter(
    (id) => !at.has(id) && !plan.out.has(id),
  )
  if (without.length === 0) return
  const { participants, geometry } = plan.input
  const lacking = new Set(without)
  const newcomers = participants.filter(({ id }) => lacking.has(id))
  if (numberedTables(geometry).length > 0) {
    seatParties(plan, newcomers, at)
    return
  }
  seatWheelchairUsers(plan, without, at)
  const parties = partiesOf(participants.filter(({ id }) => lacking.has(id) || at.has(id)))
  const inParties = parties.filter(({ length }) => length > 1).flat()
  seatParties(
    plan,
    inParties.filter(({ id }) => !at.has(id)),
    at,
  )
  const { placeOf } = slotMap(geometry)
  const person = new Map(participants.map((participant) => [participant.id, participant]))
  const partyIds = partyIdsByMember(participants)
  const taken = new Set([...at.values(), ...[...plan.holds, ...plan.reserves].map((kept) => kept.seatId)])
  const free = [...placeOf.values()].map(({ seat }) => seat).filter((seat) => !seat.accessible && !taken.has(seat.id))
  for (const id of without) {
    if (at.has(id)) continue
    const own = person.get(id)
    const sitsInZone = !byGivenRank && own?.category !== "DEPUTY"
    const party = new Set(partyIds.get(id)?.filter((other) => at.has(other)))
    const near = [...at].flatMap(([other, seatId]): Seat[] => {
      const fellow = person.get(other)
      const seat = placeOf.get(seatId)?.seat
      const together =
        own?.groupId && !sitsInZone ? fellow?.groupId === own.groupId : fellow?.category === own?.category
      return seat && (party.size > 0 ? party.has(other) : together) ? [seat] : []
    })
    const distance = (seat: Seat): number =>
      near.reduce(
        (least, other) => Math.min(least, Math.hypot(other.x - seat.x, other.y - seat.y)),
        Number.MAX_SAFE_INTEGER,
      )
    const categoryAt = new Map(Array.from(at, ([other, seatId]) => [seatId, person.get(other)?.category]))
    const isAmongDeputies = (seat: Seat): boolean => {
      const [neighbour] = (placeOf.get(seat.id)?.rowSeats ?? [])
        .filter((other) => categoryAt.has(other.seat.id))
        .sort((a, b) => Math.abs(a.seat.x - seat.x) - Math.abs(b.seat.x - seat.x))
      return neighbour !== undefined && categoryAt.get(neighbour.seat.id) === "DEPUTY"
    }
    const preference = (seat: Seat): number => {
      // A gap among the deputies, or in front of the zone, may be the seat of somebody on leave.
      if (sitsInZone && isAmongDeputies(seat)) return 3
      if (sitsInZone && near.every(({ rowIndex }) => seat.rowIndex < rowIndex)) return 2
      return 1
    }
    const isAlone = (seat: Seat): boolean =>
      !placeOf
        .get(seat.id)
        ?.rowSeats.some(({ seat: other }) => categoryAt.has(other.id) && Math.abs(other.x - seat.x) < BESIDE)
    const detour = (seat: Seat): number => (byGivenRank && !seat.table && isAlone(seat) ? BESIDE : 0)
    const [best] = free
      .map((seat) => ({ seat, order: preference(seat), far: distance(seat) + detour(seat) }))
      .sort((a, b) => a.order - b.order || a.far - b.far)
    if (!best) return
    at.set(id, best.seat.id)
    free.splice(free.indexOf(best.seat), 1)
  }
}
