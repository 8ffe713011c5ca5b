import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { SeatGiven, SeatHold, SeatingNote, SeatTaken } from "../schema"
import { blockOf } from "./constraints/breaches"
import { hallIndex } from "./constraints/hall-index"

/** Somebody who uses a wheelchair, with the seats of their delegation and what their requirements allow. */
export type WheelchairUser = {
  readonly id: string
  readonly company: readonly Seat[]
  readonly allows: (seat: Seat) => boolean
}

/** Added to a distance in seats: for another section, and for a seat that a hard requirement forbids. */
const OTHER_SECTION = 1000
const FORBIDDEN = 100_000
/** A neighbour sits at most this far to the side (across an aisle), and in the same row or the next. */
const BESIDE = { x: 2.7, y: 1.5 }

/** Whether somebody of the company sits next to the seat. */
const isBeside = (seat: Seat, company: readonly Seat[]): boolean =>
  company.some(
    ({ area, x, y }) => area === seat.area && Math.abs(x - seat.x) <= BESIDE.x && Math.abs(y - seat.y) <= BESIDE.y,
  )

/** Squared, so that two short ways count less than none and a long one. */
function costOf({ company, allows }: WheelchairUser, seat: Seat): number {
  const ways = company.map(
    ({ area, x, y }) => Math.hypot(x - seat.x, y - seat.y) + (area === seat.area ? 0 : OTHER_SECTION),
  )
  return (ways.reduce((least, way) => Math.min(least, way), 2 * OTHER_SECTION) + (allows(seat) ? 0 : FORBIDDEN)) ** 2
}

/**
 * Gives accessible seats to people who use a wheelchair: the pair with the shortest way to the person's company first, then
 * exchanges while they shorten the ways. Everybody gets at most one; there may not be enough.
 */
export function giveAccessible(users: readonly WheelchairUser[], accessible: readonly Seat[]): SeatGiven[] {
  const costs = new Map(users.map((user) => [user, new Map(accessible.map((seat) => [seat, costOf(user, seat)]))]))
  const cost = (user: WheelchairUser, seat: Seat): number => costs.get(user)?.get(seat) ?? 0
  const pairs = users.flatMap((user) => accessible.map((seat) => ({ user, seat })))
  const chosen: typeof pairs = []
  const taken = new Set<WheelchairUser | Seat>()
  for (const pair of pairs.sort((a, b) => cost(a.user, a.seat) - cost(b.user, b.seat))) {
    if (taken.has(pair.user) || taken.has(pair.seat)) continue
    taken.add(pair.user).add(pair.seat)
    chosen.push(pair)
  }
  const free = accessible.filter((seat) => !taken.has(seat))
  for (let improved = true; improved; ) {
    improved = false
    for (const a of chosen) {
      for (const b of chosen) {
        if (cost(a.user, b.seat) + cost(b.user, a.seat) >= cost(a.user, a.seat) + cost(b.user, b.seat)) continue
        ;[a.seat, b.seat, improved] = [b.seat, a.seat, true]
      }
      for (const [at, seat] of free.entries()) {
        if (cost(a.user, seat) >= cost(a.user, a.seat)) continue
        ;[free[at], a.seat, improved] = [a.seat, seat, true]
      }
    }
  }
  return chosen.map(({ user, seat }) => ({
    seatId: seat.id,
    participationId: user.id,
    reason: { code: "accessible_seat", near: isBeside(seat, user.company) },
  }))
}

/** Finds the seats in the hall of the others of a person's delegation, or of their category. Accessible seats do not count. */
export function companySeats(
  people: readonly Participant[],
  given: readonly SeatTaken[],
  geometry: HallGeometry,
): (person: Participant) => Seat[] {
  const { at } = hallIndex(geometry)
  const seatOf = new Map(
    given.map(({ participationId, seatId }) => [participationId, geometry.seats[at.get(seatId) ?? -1]]),
  )
  const blocks = groupedBy(people, blockOf)
  return (person) =>
    (blocks.get(blockOf(person)) ?? [])
      .flatMap(({ id }) => (id === person.id ? [] : (seatOf.get(id) ?? [])))
      .filter(({ area, accessible }) => area !== "stage" && !accessible)
}

/** Names the deputies whose accessible seat is not next to their delegation. */
export function seatedApart(
  people: readonly Participant[],
  given: readonly SeatTaken[],
  geometry: HallGeometry,
): SeatingNote[] {
  const users = people.filter(
    ({ wheelchair, category, groupId }) => wheelchair && category === "DEPUTY" && groupId !== null,
  )
  if (users.length === 0) return []
  const companyOf = companySeats(people, given, geometry)
  return users.flatMap((person): SeatingNote[] => {
    const seatId = given.find(({ participationId }) => participationId === person.id)?.seatId
    const seat = geometry.seats.find(({ id }) => id === seatId)
    const company = companyOf(person)
    const apart = seat?.accessible && seat.area !== "stage" && company.length > 0 && !isBeside(seat, company)
    return apart ? [{ code: "accessible_apart", name: person.name, delegation: person.groupName }] : []
  })
}

/** The usable seats next to these accessible seats, kept for companions: in the same row, at most two places away. */
export function holdBesideAccessible(
  given: readonly SeatGiven[],
  people: readonly Participant[],
  seats: readonly Seat[],
  usable: (seat: Seat) => boolean,
): SeatHold[] {
  const companions = new Map(people.map((person) => [person.id, person.companions]))
  const taken = new Set(given.map((assignment) => assignment.seatId))
  return given.flatMap(({ seatId, participationId }) => {
    const own = seats.find((seat) => seat.id === seatId)
    const beside = seats
      .filter((seat) => own && seat.area === own.area && seat.rowIndex === own.rowIndex && usable(seat))
      .filter((seat) => !taken.has(seat.id) && Math.abs(seat.x - (own?.x ?? 0)) < 2.5)
      .sort((a, b) => Math.abs(a.x - (own?.x ?? 0)) - Math.abs(b.x - (own?.x ?? 0)))
      .slice(0, companions.get(participationId) ?? 0)
    for (const seat of beside) taken.add(seat.id)
    return beside.map((seat) => ({ seatId: seat.id, forParticipationId: participationId }))
  })
}
