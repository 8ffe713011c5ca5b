import { dayAfter } from "@/lib/kernel/when/days"
import { monthsAfter, workingDayAfter } from "@/lib/kernel/when/period"
import { dayOf, instantOf, timeOf, type Zone } from "@/lib/kernel/zoned"

/** Deadlines nobody chose fall between these times of a working day, when somebody is there to ask. */
const OPENS = "08:30"
const CLOSES = "17:30"
/** No holidays are longer. */
const MOST_DAYS = 14

/**
 * The latest moment in office hours that is no later than `latest`, in the event's zone: 00:30 becomes 17:30 on the working
 * day before. `works`: whether the office works on an ISO day.
 */
export function inOfficeHours(latest: Date, zone: Zone, works: (day: string) => boolean): Date {
  const time = timeOf(latest, zone)
  if (works(dayOf(latest, zone)) && time >= OPENS && time <= CLOSES) return latest
  const days = Array.from({ length: MOST_DAYS }, (_, back) => dayAfter(dayOf(latest, zone), -back))
  const closings = days.filter(works).flatMap((day) => instantOf(day, CLOSES, zone) ?? [])
  return closings.find((closing) => closing <= latest) ?? latest
}

/** Closing time on the working day that is `days` working days before an ISO day; after it for a negative number. */
export function workingDaysBefore(day: string, days: number, zone: Zone, works: (day: string) => boolean): Date {
  const found = workingDayAfter(day, -days, works)
  return instantOf(found, CLOSES, zone) ?? new Date(found)
}

/**
 * The last ISO day on which notice of a meeting on `day` is in time. The period is set by each congress's own rules of procedure; many
 * follow the month of 全国人民代表大会议事规则, art. 6. `months`, when there are any, count in place of `days`.
 */
export const lastDayOfNotice = (day: string, days: number, months: number): string =>
  months > 0 ? monthsAfter(day, -months) : dayAfter(day, -days)
