import { CATEGORIES, type Participant } from "@/lib/core/people/schema"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import type { SeatGiven, SeatHold, SeatingCustoms, SeatingNote, SeatingSettings, SeatReserve } from "../schema"
import { hallIndex } from "./constraints/hall-index"
import { seatDelegation } from "./delegation"
import { delegationsOf } from "./delegations"
import { sectionGrids } from "./grid"
import { joinBlocks } from "./join-blocks"
import { fillingSequence } from "./orders/filling"
import { planSection, type ZoneInput, type ZonePlace } from "./section-plan"
import { seatZone } from "./zone"
import { zoneOrder } from "./zone-order"

export type HallLayout = {
  given: SeatGiven[]
  holds: SeatHold[]
  reserves: SeatReserve[]
  left: Participant[]
  notes: SeatingNote[]
}

export type LayoutInput = {
  geometry: HallGeometry
  people: readonly Participant[]
  /** `number`: the index of the seat in `geometry.seats`. */
  usable: (seat: Seat, number: number) => boolean
  settings: SeatingSettings
  rank: ReadonlyMap<string, number>
  customs: SeatingCustoms
  /** The number of reserved seats in the blocks of delegations, by group. */
  reserve: ReadonlyMap<string, number>
}

/**
 * Seats people in the hall (not on the stage): the zones one after another in the first section, and what does not fit
 * there in the sections behind. `left`: people for whom there was no room in the zones.
 */
export function layoutHall(input: LayoutInput): HallLayout {
  const result: HallLayout = { given: [], holds: [], reserves: [], left: [], notes: [] }
  const grids = sectionGrids(input.geometry, input.usable)
  const zones = zoneAsks(input)
  const up = new Set(grids.length > 1 ? input.settings.upstairs : [])
  let waiting = zones.filter(({ category }) => !up.has(category))
  for (const [index, grid] of grids.entries()) {
    if (index === 1)
      waiting = inOrder([...waiting, ...zones.filter(({ category }) => up.has(category))], input.settings)
    if (waiting.length === 0) continue
    const plan = planSection(grid, waiting, input.settings, input.geometry.axis)
    if (index === 0 && plan.gap < input.settings.gapRows && waiting.length > 1)
      result.notes.push({ code: "gaps_dropped" })
    const whole = joinBlocks(plan.places, grid.rows.flat(), hallIndex(input.geometry))
    for (const place of whole) seatPlace(place, input, result)
    waiting = plan.left
  }
  for (const { people, delegations } of waiting) {
    result.left.push(...people, ...delegations.flatMap(({ members }) => members))
  }
  return result
}

function seatPlace(place: ZonePlace, input: LayoutInput, result: HallLayout): void {
  const { settings, rank, geometry, customs } = input
  if (place.delegation) {
    const { key, name, members, reserve = 0 } = place.delegation
    const seated = seatDelegation(name, members, place.seats, { ...settings, customs }, rank, geometry.doors)
    result.given.push(...seated.given)
    result.holds.push(...seated.holds)
    if (reserve > 0) {
      const used = new Set([...seated.given, ...seated.holds].map(({ seatId }) => seatId))
      const kept = place.seats.filter(({ seat }) => !used.has(seat.id)).slice(-reserve)
      result.reserves.push(...kept.map(({ seat }) => ({ seatId: seat.id, groupId: key })))
    }
    return
  }
  const walk = fillingSequence(place.seats, settings.zoneOrder, geometry.axis)
  const seated = seatZone(place.category, place.people, walk, geometry.doors)
  result.given.push(...seated.given)
  result.holds.push(...seated.holds)
  result.left.push(...seated.left)
}

function zoneAsks({ people, settings, customs, reserve }: LayoutInput): ZoneInput[] {
  const asks = CATEGORIES.map((category): ZoneInput => {
    const own = people.filter((person) => person.category === category)
    if (category !== "DEPUTY") return { category, people: own, delegations: [] }
    const blocks = delegationsOf(own, settings, customs)
    const delegations = blocks.map((block) => ({ ...block, reserve: reserve.get(block.key) ?? 0 }))
    return { category, people: [], delegations }
  })
  return inOrder(
    asks.filter(({ people: own, delegations }) => own.length + delegations.length > 0),
    settings,
  )
}

const inOrder = (asks: readonly ZoneInput[], settings: SeatingSettings): ZoneInput[] =>
  asks
    .filter(({ category }) => zoneOrder(settings).includes(category))
    .sort((a, b) => zoneOrder(settings).indexOf(a.category) - zoneOrder(settings).indexOf(b.category))
