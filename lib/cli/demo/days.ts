import { workingDay } from "@/lib/core/office/rules/working-day"
import { dayAfter, weekdayOf } from "@/lib/kernel/when/days"
import { DEFAULT_ZONE, instantOf } from "@/lib/kernel/zoned"
import { must } from "./must"

const TUESDAY = 2

/** The instant of a day and a time in the demo's office. */
export const at = (day: string, time: string): Date => must("time", instantOf(day, time, DEFAULT_ZONE) ?? undefined)

export const minutesAfter = (instant: Date, minutes: number): Date => new Date(instant.getTime() + minutes * 60_000)

/** So many working days after a day, or before it for a negative number. */
export function workingDayAfter(day: string, count: number): string {
  if (count === 0) return day
  const step = Math.sign(count)
  const next = dayAfter(day, step)
  return workingDayAfter(next, workingDay(next).works ? count - step : count)
}

/** The nearest Tuesday that begins four working days, from a day on (`step` 1) or back (-1). */
export function sessionStart(day: string, step: 1 | -1): string {
  const fits = weekdayOf(day) === TUESDAY && [0, 1, 2, 3].every((later) => workingDay(dayAfter(day, later)).works)
  return fits ? day : sessionStart(dayAfter(day, step), step)
}
