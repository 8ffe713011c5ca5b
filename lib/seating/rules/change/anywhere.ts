import type { Seat } from "@/lib/core/venues/schema"
import type { SeatGiven } from "../../schema"
import { companySeats, giveAccessible } from "../accessible"
import { seatsByGivenRank, topTableSeats } from "../top-table"
import { slotMap } from "./slots"
import { type SortedOut, sitsByTable } from "./sort-out"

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

/**
 * Seats newcomers for whom their block has no room: on the free hall seat nearest to their own people, or else on the first
 * one. Accessible seats go only to wheelchair users, and kept seats stay free. At an ordinary event the head table is the last resort for
 * people without a rank, and their group's table the first choice. Adds to `at`.
 */
export function seatAnywhere(plan: SortedOut, at: Map<string, string>): void {
  const byTable = sitsByTable(plan.input)
  const byGivenRank = seatsByGivenRank(plan.input.customs)
  const without = [...plan.waiting, ...(byGivenRank || plan.input.isSettled ? plan.at.keys() : [])].filter(
    (id) => !at.has(id) && !plan.out.has(id),
  )
  if (without.length === 0) return
  seatWheelchairUsers(plan, without, at)
  const { participants, geometry } = plan.input
  const { placeOf } = slotMap(geometry)
  const person = new Map(participants.map((participant) => [participant.id, participant]))
  const taken = new Set([...at.values(), ...[...plan.holds, ...plan.reserves].map((kept) => kept.seatId)])
  const free = [...placeOf.values()].map(({ seat }) => seat).filter((seat) => !seat.accessible && !taken.has(seat.id))
  const top = byGivenRank ? topTableSeats(geometry) : new Set<string>()
  for (const id of without) {
    if (at.has(id)) continue
    const own = person.get(id)
    const sitsInZone = !byGivenRank && !byTable && own?.category !== "DEPUTY"
    const partyOf = (other: string): string => person.get(other)?.guestOfId ?? other
    const party = new Set([...at.keys()].filter((other) => partyOf(other) === partyOf(id)))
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
    const stillToSeat = without.filter((other) => !at.has(other) && partyOf(other) === partyOf(id)).length
    const isRanked = typeof own?.rank === "number"
    const ownTables = new Set(near.map(({ table }) => table))
    const usedTables = new Set(Array.from(at.values(), (seatId) => placeOf.get(seatId)?.seat.table))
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
      if (top.has(seat.id)) return isRanked ? 0 : 4
      if (stillToSeat > 1 && seat.table && free.filter(({ table }) => table === seat.table).length < stillToSeat)
        return 3.5
      if (!byTable || ownTables.has(seat.table)) return 1
      return usedTables.has(seat.table) ? 2 : 3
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
