import type { Interval } from "@/lib/kernel/interval"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"
import { holderIn, type SeriesWorld } from "./clash"
import type { RoomFacts } from "./facts"
import { isOpen } from "./opening"
import { atWall, wallText } from "./wall"

const STEP = 30
const ROOMS = 2

export type Offer = { roomId: string; from: number; to: number }

/** The working hours (minutes after local midnight) on the day of a slot, in minutes since the epoch. */
function officeDay(slot: Interval, zone: string, dayFrom: number, dayTo: number): Interval {
  const midnight = atWall(`${wallText(slot.from, zone).slice(0, 10)}T00:00`, zone)?.at ?? slot.from
  return { from: atClock(midnight, dayFrom, zone), to: atClock(midnight, dayTo, zone) }
}

/**
 * Alternatives for an occurrence in conflict: the nearest free times before and after it in its own room (in half
 * hours, within working hours), and up to two other rooms that are free at its time, in the given order.
 * Another time leaves `gap` minutes to its neighbours, in which people arrive.
 */
export function offersFor(
  world: SeriesWorld,
  slot: Interval,
  room: RoomFacts,
  others: readonly RoomFacts[],
  day: { dayFrom: number; dayTo: number },
  gap = 0,
): Offer[] {
  const free = (candidate: RoomFacts, at: Interval): boolean =>
    at.from >= world.now && isOpen(candidate, at, world.zone, world.ownDays) && holderIn(world, candidate, at) === null
  const office = officeDay(slot, world.zone, day.dayFrom, day.dayTo)
  const length = slot.to - slot.from
  const nearest = (direction: 1 | -1): Interval[] => {
    for (let shift = STEP; shift <= office.to - office.from; shift += STEP) {
      const from = slot.from + direction * shift
      const at = { from, to: from + length }
      const hasGap = holderIn(world, room, { from: from - gap, to: at.to + gap }) === null
      if (hasGap && at.from >= office.from && at.to <= office.to && free(room, at)) return [at]
    }
    return []
  }
  const times = [...nearest(1), ...nearest(-1)]
    .sort((a, b) => Math.abs(a.from - slot.from) - Math.abs(b.from - slot.from))
    .map((at) => ({ roomId: room.id, ...at }))
  const elsewhere = others.filter((other) => other.id !== room.id && free(other, slot)).slice(0, ROOMS)
  return [...times, ...elsewhere.map((other) => ({ roomId: other.id, from: slot.from, to: slot.to }))]
}
