import { eventDays } from "@/lib/core/events/rules/event-days"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { Grain } from "../../schema"
import type { PlanGrid } from "../../schema/wishes"

/**
 * The search uses quarter hours, or five minutes if a meeting is off the quarter hour. Meetings that stay keep their
 * exact minute.
 */
const COARSE = 15
const FINE = 5

/**
 * The time grid of the search: whole days without gaps from the first to the last one wanted or used, so that
 * differences in grains are real time, also over a night and a clock change.
 */
export function gridOf(zone: Zone, days: readonly string[], meetings: readonly MeetingPlan[]): PlanGrid {
  const used = meetings.flatMap(({ from }) => (from === null ? [] : [dayOf(fromMinutes(from), zone)]))
  const wanted = [...days, ...used].sort()
  const startsOn = wanted[0] ?? ""
  const endsOn = wanted[wanted.length - 1] ?? ""
  const whole = eventDays({ startsOn, endsOn, zone })
  const base = whole[0]?.from ?? 0
  const even = meetings.every(({ from, to, minutes }) =>
    from === null || to === null
      ? (minutes ?? 0) % COARSE === 0
      : (from - base) % COARSE === 0 && (to - from) % COARSE === 0,
  )
  return { base, grainMinutes: even ? COARSE : FINE, days: whole }
}

/** The grains of a grid as the search expects them. A day with a clock change has fewer or more. */
export function grainsOf(grid: PlanGrid): Grain[] {
  return grid.days.flatMap((day, index) => {
    const first = Math.ceil((day.from - grid.base) / grid.grainMinutes)
    const end = Math.ceil((day.to - grid.base) / grid.grainMinutes)
    return Array.from({ length: end - first }, (_, n) => ({
      day: index,
      startMinute: grid.base + (first + n) * grid.grainMinutes - day.from,
    }))
  })
}

/** The grains touched by [from, to): start and length. */
export function span(grid: PlanGrid, from: number, to: number): { start: number; length: number } {
  const start = Math.floor((from - grid.base) / grid.grainMinutes)
  const end = Math.ceil((to - grid.base) / grid.grainMinutes)
  return { start, length: end - start }
}

/** The index of the day that contains a minute; −1 = none. */
export const dayIndex = (grid: PlanGrid, minute: number): number =>
  grid.days.findIndex((day) => minute >= day.from && minute < day.to)

/** True when the period is within one day of the grid. */
export const insideOneDay = (grid: PlanGrid, from: number, to: number): boolean => {
  const day = grid.days[dayIndex(grid, from)]
  return day !== undefined && to <= day.to
}
