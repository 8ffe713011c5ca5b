import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { dayAfter } from "@/lib/kernel/when/days"

/** The days of a year and of the December before it that two calendars judge differently, as the first has them. */
export function differingDays(year: number, calendar: OwnDays, other: OwnDays): Record<string, boolean> {
  const days = Array.from({ length: 31 + 366 }, (_, more) => dayAfter(`${year - 1}-12-01`, more))
  return Object.fromEntries(
    days
      .filter((day) => workingDay(day, calendar).works !== workingDay(day, other).works)
      .map((day) => [day, workingDay(day, calendar).works]),
  )
}
