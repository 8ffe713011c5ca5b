// The rule that carries a series into calendars. Exchange reads fewer rules than RFC 5545 has (MS-OXCICAL §2.1.3.2.2), ignores RDATE,
// and lets no date pass its neighbour. So the rule may have more days than the series, and the others are excluded.

import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { repeatOfRule } from "@/lib/schedule/bookings/rules/repeat"
import { WEEKDAYS, weekdayOf } from "@/lib/schedule/bookings/rules/weekdays"
import { daysOfRule } from "./dates"

/** `day`: when it takes place. `isEarly`: it begins before the usual time of day. */
export type CarriedDate = { readonly usualDay: string; readonly day: string; readonly isEarly: boolean }

/** `rule` has no end. `days`: all that it gives up to the last date. `ofDates`: the one that stands for each date. */
export type Carrier = { readonly rule: string; readonly days: readonly string[]; readonly ofDates: readonly string[] }

const daysFrom = (first: string, last: string): string[] =>
  Array.from({ length: daysBetween(first, last) + 1 }, (_, at) => dayAfter(first, at))

const monthNumber = (day: string): number => Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7))

/** The days of a rule that can stand for a date without another between them, the best first. */
function listOptions(
  all: readonly string[],
  { usualDay, day }: CarriedDate,
  isFirst: boolean,
  isLast: boolean,
): string[] {
  const around = all.includes(day)
    ? [day]
    : [all.findLast((option) => option < day), all.find((option) => option > day)]
  // The rule is cut to the dates, so nothing lies before the first or after the last.
  const isOutward = all.includes(usualDay) && ((isFirst && day < usualDay) || (isLast && day > usualDay))
  const cost = (option: string): number => (option === usualDay ? -1 : Math.abs(daysBetween(option, day)))
  return [...around.filter((option) => option !== undefined), ...(isOutward ? [usualDay] : [])].sort(
    (a, b) => cost(a) - cost(b),
  )
}

/** Null if the rule has no day of its own for each date. */
function fitRule(rule: string, dates: readonly CarriedDate[]): Carrier | null {
  const usualDays = dates.map(({ usualDay }) => usualDay).sort()
  const all = daysOfRule(rule, usualDays[0] ?? "", dayAfter(usualDays.at(-1) ?? "", 31))
  const options = dates.map((date, at) => listOptions(all, date, at === 0, at === dates.length - 1))
  const ofDates: string[] = []
  for (const [at, own] of options.entries()) {
    const found = own.find(
      (day) => day > (ofDates.at(-1) ?? "") && (options[at + 1]?.some((next) => next > day) ?? true),
    )
    if (!found) return null
    ofDates.push(found)
  }
  return { rule, days: all.filter((day) => day >= (ofDates[0] ?? "") && day <= (ofDates.at(-1) ?? "")), ofDates }
}

/** The series' own rule, if all calendars read it alike and it fits the dates. */
function fitOwnRule(rule: string, dates: readonly CarriedDate[]): Carrier | null {
  const repeat = repeatOfRule(rule)
  if (!repeat || repeat.weeks.length > 1) return null
  const own = fitRule(rule, dates)
  if (!own || repeat.every !== "monthDay") return own
  // In a month without the day, RFC 5545 has no date and Exchange takes the last day. Both agree on "the last day".
  const months = monthNumber(own.days.at(-1) ?? "") - monthNumber(own.days[0] ?? "")
  const skipsMonth = months > (own.days.length - 1) * repeat.interval
  return skipsMonth ? fitRule(rule.replace(/BYMONTHDAY=\d+/, "BYMONTHDAY=-1"), dates) : own
}

/** A weekly rule on every weekday that has a date. Of two dates on one day, one borrows the day before or after. */
function weeklyRule(dates: readonly CarriedDate[]): Carrier {
  const ofDates: string[] = []
  for (const [at, { day, isEarly }] of dates.entries()) {
    const wanted = isEarly && dates[at + 1]?.day === day ? dayAfter(day, -1) : day
    const before = ofDates.at(-1) ?? ""
    ofDates.push(wanted > before ? wanted : dayAfter(before, 1))
  }
  const weekdays = WEEKDAYS.filter((weekday) => ofDates.some((day) => weekdayOf(day) === weekday))
  const days = daysFrom(ofDates[0] ?? "", ofDates.at(-1) ?? "").filter((day) => weekdays.includes(weekdayOf(day)))
  return { rule: `FREQ=WEEKLY;BYDAY=${weekdays.join(",")}`, days, ofDates }
}

/** `dates` are in the order in which they take place, and the days that stand for them keep that order. */
export function findCarrier(dates: readonly CarriedDate[], rule: string): Carrier {
  const weekly = weeklyRule(
    dates.map((date) => ({ ...date, day: date.usualDay })).sort((a, b) => a.day.localeCompare(b.day)),
  )
  return fitOwnRule(rule, dates) ?? fitRule(weekly.rule, dates) ?? weeklyRule(dates)
}
