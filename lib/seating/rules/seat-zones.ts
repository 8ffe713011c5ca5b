import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatGiven, SeatHallInput, SeatHold, SeatingNote } from "../schema"
import { companySeats, giveAccessible, holdBesideAccessible, type WheelchairUser } from "./accessible"
import { hallIndex } from "./constraints/hall-index"
import { unitRegions } from "./constraints/regions"
import type { SeatRule } from "./constraints/seat-rules"
import type { HallLayout } from "./layout"
import { layoutRegions } from "./layout-regions"
import { seatsByGivenRank } from "./top-table"

export type ZonesInput = {
  input: SeatHallInput
  /** Everybody who sits in the hall. */
  people: readonly Participant[]
  isFree: (seat: Seat) => boolean
  rank: ReadonlyMap<string, number>
  rules: readonly SeatRule[]
  reserve: ReadonlyMap<string, number>
}

/**
 * Lays out the zones of the hall, with delegations and categories in the areas their requirements allow. Runs again
 * when somebody needs an accessible seat: first to find out where their delegation sits, then around their seats. Reduces
 * reserves equally as far as needed to seat everybody.
 */
export function seatZones(fields: ZonesInput): HallLayout {
  const { input, people, isFree } = fields
  const regions = unitRegions(people, fields.rules)
  const usable = (seat: Seat): boolean => isFree(seat) && !seat.accessible
  const heldSeats = new Set<string>()
  const open = (seat: Seat): boolean => usable(seat) && !heldSeats.has(seat.id)
  const layout = (some: readonly Participant[]): HallLayout =>
    withReserve(fields.reserve, (reserve) => layoutRegions({ ...fields, people: some, usable: open, regions, reserve }))
  const wheelchairs = people.filter((person) => person.wheelchair)
  if (wheelchairs.length === 0) return layout(people)
  const { seats } = input.geometry
  // Where an ordinary event's room marks no accessible seats, the layout gives them the seats nearest to an exit.
  if (seatsByGivenRank(input.customs) && !seats.some((seat) => seat.accessible)) return layout(people)
  const accessible = seats.filter((seat) => seat.accessible && seat.area !== "stage" && isFree(seat))
  const { at } = hallIndex(input.geometry)
  const hard = fields.rules.filter(({ constraint }) => constraint.weight === "hard")
  const whole = layout(people).given
  /** Somebody without others of their delegation goes by the seat they would have had. */
  const nearestTo = (laidOut: readonly SeatGiven[], users: readonly Participant[]): SeatGiven[] => {
    const companyOf = companySeats(people, laidOut, input.geometry)
    const asked = users.map((person): WheelchairUser => {
      const company = companyOf(person)
      const own = whole.find(({ participationId }) => participationId === person.id)?.seatId
      const rules = hard.filter((rule) => rule.people.has(person.id))
      return {
        id: person.id,
        company: company.length > 0 ? company : seats.filter(({ id }) => id === own),
        allows: (seat) => rules.every(({ allowed }) => allowed[at.get(seat.id) ?? -1] === 1),
      }
    })
    return giveAccessible(asked, accessible)
  }
  let given = nearestTo(whole, wheelchairs)
  const helped = new Set(given.map((assignment) => assignment.participationId))
  const others = people.filter((person) => !helped.has(person.id))
  const users = wheelchairs.filter((person) => helped.has(person.id))
  const around = (holds: readonly SeatHold[]): HallLayout => {
    heldSeats.clear()
    for (const { seatId } of holds) heldSeats.add(seatId)
    return layout(others)
  }
  let holds = holdBesideAccessible(given, wheelchairs, seats, usable)
  let second = around(holds)
  // Without these people the blocks lie a little differently.
  given = nearestTo(second.given, users)
  holds = holdBesideAccessible(given, wheelchairs, seats, usable)
  if (holds.length !== heldSeats.size || holds.some(({ seatId }) => !heldSeats.has(seatId))) second = around(holds)
  const notes = wheelchairs
    .filter((person) => !helped.has(person.id))
    .map((person): SeatingNote => ({ code: "no_accessible_seat", name: person.name }))
  return {
    ...second,
    given: [...given, ...second.given],
    holds: [...holds, ...second.holds],
    notes: [...second.notes, ...notes],
  }
}

/** The layout with the largest reserves that seats everybody, or without reserves when there is none. */
function withReserve(
  wished: ReadonlyMap<string, number>,
  layout: (reserve: ReadonlyMap<string, number>) => HallLayout,
): HallLayout {
  const full = layout(wished)
  if (full.left.length === 0 || wished.size === 0) return full
  const upTo = (most: number) => new Map([...wished].map(([group, seats]) => [group, Math.min(most, seats)]))
  let best = layout(new Map())
  let low = 0
  let high = Math.max(...wished.values())
  if (best.left.length > 0) return best
  while (high - low > 1) {
    const middle = (low + high) >> 1
    const tried = layout(upTo(middle))
    if (tried.left.length === 0) {
      best = tried
      low = middle
    } else high = middle
  }
  return best
}
