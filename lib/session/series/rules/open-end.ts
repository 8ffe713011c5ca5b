import { fromMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { ruleParts } from "@/lib/schedule/bookings/rules/rule-text"
import { MOST_SERIES_DATES, type Series } from "../schema"
import { daysOfRule, usualDay } from "./dates"

/** A series without an end has its dates made for so many days, and is due for more so many days before the last. */
const DAYS_MADE = 365
const DAYS_OF_NOTICE = 56

/** `now`: minutes since the epoch. `bookAhead`: days. */
type Calendar = { readonly zone: Zone; readonly now: number; readonly bookAhead: number }

export function hasNoEnd(rule: string): boolean {
  const parts = ruleParts(rule)
  return parts !== null && !parts.has("COUNT") && !parts.has("UNTIL")
}

/** Cancelling the rest of a series ends it, until those dates are restored. */
export const goesOn = ({ isOpenEnded, dates }: Series): boolean => isOpenEnded && dates.at(-1)?.isDropped === false

/** A series whose last date is before this ISO day is due for more dates. */
export const dueBefore = ({ zone, now }: Omit<Calendar, "bookAhead">): string =>
  dayAfter(dayOf(fromMinutes(now), zone), DAYS_OF_NOTICE)

export const isRunningOut = ({ dates }: Series, calendar: Omit<Calendar, "bookAhead">): boolean =>
  dates.every((date) => usualDay(date) < dueBefore(calendar))

/** A rule without an end, with the end up to which its dates are made from `firstDay` on. That is not before `keptDay`. */
export function withHorizon(
  rule: string,
  firstDay: string,
  { zone, now, bookAhead }: Calendar,
  keptDay = firstDay,
): string {
  const [horizon = firstDay] = [
    dayAfter(firstDay, DAYS_MADE - 1),
    dayAfter(dayOf(fromMinutes(now), zone), bookAhead - 1),
  ].sort()
  const lastDay = daysOfRule(rule, firstDay, horizon)[MOST_SERIES_DATES - 1] ?? horizon
  const [, until = lastDay] = [lastDay, keptDay].sort()
  return `${rule};UNTIL=${until.replaceAll("-", "")}`
}
