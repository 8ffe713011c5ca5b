import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatHallInput } from "../schema"
import { blockOf } from "./constraints/breaches"
import { type HallIndex, hallIndex } from "./constraints/hall-index"
import type { Region } from "./constraints/regions"
import { type HallLayout, layoutHall } from "./layout"
import { zoneOrder } from "./zone-order"

export type RegionsInput = {
  input: SeatHallInput
  people: readonly Participant[]
  usable: (seat: Seat) => boolean
  rank: ReadonlyMap<string, number>
  regions: readonly Region[]
  reserve: ReadonlyMap<string, number>
}

/**
 * Lays out people by region: first those with a required area, smallest region first, then everybody else on the
 * remaining seats, zone after zone. With one region this is the normal layout of the hall.
 */
export function layoutRegions(input: RegionsInput): HallLayout {
  const { geometry, settings, customs } = input.input
  const { at } = hallIndex(geometry)
  const taken = new Uint8Array(geometry.seats.length)
  const result: HallLayout = { given: [], holds: [], reserves: [], left: [], notes: [] }
  const used = new Map<string, number>()
  for (const { region, people } of ordered(input)) {
    const allowed = region.allowed
    const open = (seat: Seat, number: number): boolean =>
      taken[number] === 0 && (allowed === null || allowed[number] === 1) && input.usable(seat)
    const layout = (gap: number | null): HallLayout =>
      layoutHall({
        ...input,
        geometry,
        settings,
        customs,
        people,
        usable: (seat, number) =>
          open(seat, number) && (gap === null || seat.rowIndex > (used.get(seat.area) ?? -1 - gap) + gap),
      })
    const laid = region.zoned || used.size === 0 ? layout(null) : firstWhole([settings.gapRows, 0, null], layout)
    for (const list of [laid.given, laid.holds, laid.reserves]) {
      for (const { seatId } of list) taken[at.get(seatId) ?? -1] = 1
    }
    if (!region.zoned) noteRows(hallIndex(geometry), laid, used)
    result.given.push(...laid.given)
    result.holds.push(...laid.holds)
    result.reserves.push(...laid.reserves)
    result.left.push(...laid.left)
    for (const note of laid.notes) if (!result.notes.some(({ code }) => code === note.code)) result.notes.push(note)
  }
  return result
}

/** The first of these layouts that seats everybody, otherwise the last. */
function firstWhole(gaps: readonly (number | null)[], layout: (gap: number | null) => HallLayout): HallLayout {
  let last = layout(gaps[0] ?? null)
  for (const gap of gaps.slice(1)) {
    if (last.left.length === 0) break
    last = layout(gap)
  }
  return last
}

/** Records how far back each section is used, so that the next zone goes behind it. */
function noteRows({ seats, at }: HallIndex, laid: HallLayout, used: Map<string, number>): void {
  for (const { seatId } of laid.given) {
    const seat = seats[at.get(seatId) ?? -1]
    if (seat) used.set(seat.area, Math.max(used.get(seat.area) ?? 0, seat.rowIndex))
  }
}

function ordered({ input, people, regions, usable }: RegionsInput): { region: Region; people: Participant[] }[] {
  const all = regions.map((region) => ({
    region,
    people: people.filter((person) => region.units.has(blockOf(person))),
  }))
  const present = all.filter((part) => part.people.length > 0)
  const size = ({ allowed }: Region): number =>
    input.geometry.seats.reduce((sum, seat, index) => sum + (usable(seat) && allowed?.[index] !== 0 ? 1 : 0), 0)
  const slack = new Map(present.map(({ region, people: own }) => [region, size(region) - own.length]))
  const zone = (own: readonly Participant[]): number =>
    Math.min(...own.map(({ category }) => zoneOrder(input.settings).indexOf(category)))
  return present.sort((a, b) => {
    if (a.region.zoned !== b.region.zoned) return a.region.zoned ? -1 : 1
    if (a.region.zoned) return (slack.get(a.region) ?? 0) - (slack.get(b.region) ?? 0)
    return zone(a.people) - zone(b.people)
  })
}
