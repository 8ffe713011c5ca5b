import { workingDay } from "@/lib/core/office/rules/working-day"
import type { OwnDays } from "@/lib/core/office/schema"
import { enumerated } from "@/lib/kernel/listed"
import { isInChina } from "@/lib/kernel/office-profile"
import { dayAfter } from "@/lib/kernel/when/days"
import { FESTIVALS } from "@/lib/kernel/when/festival-names"
import { festivalDay } from "@/lib/kernel/when/festivals"

/** The days off around a festival, both included. */
export type HolidaySpan = { readonly name: string; readonly first: string; readonly last: string }

const LONGEST_HOLIDAY = 31
const NEW_YEAR_DAYS = ["除夕", "春节", ..."二三四五六七八九十"].map((name) => (name.length === 1 ? `初${name}` : name))

/** What the calendar calls a day: 除夕, 春节, 初二 while the holiday lasts, or another festival. Else "". */
export function festivalOn(day: string, ownDays: OwnDays): string {
  if (!isInChina()) return ""
  const year = Number(day.slice(0, 4))
  const newYear = festivalDay("春节", year)
  const at = newYear ? NEW_YEAR_DAYS.findIndex((_, nth) => dayAfter(newYear, nth - 1) === day) : -1
  if (at >= 0 && (at < 2 || !workingDay(day, ownDays).works)) return NEW_YEAR_DAYS[at] ?? ""
  return enumerated(FESTIVALS.filter((name) => festivalDay(name, year) === day))
}

/** The holiday to which a day off belongs, with the weekend that joins it. Null for any other day. */
export function holidayAround(day: string, ownDays: OwnDays): HolidaySpan | null {
  const offFrom = (step: number): string[] => {
    const days = Array.from({ length: LONGEST_HOLIDAY }, (_, nth) => dayAfter(day, nth * step))
    const end = days.findIndex((other) => workingDay(other, ownDays).works)
    return end < 0 ? days : days.slice(0, end)
  }
  const days = [...offFrom(-1).reverse(), ...offFrom(1).slice(1)]
  const name = enumerated([...new Set(days.map((other) => workingDay(other, ownDays).name))].filter(Boolean))
  return name ? { name, first: days[0] ?? day, last: days.at(-1) ?? day } : null
}

/** The holidays that touch these days, each once. */
export function holidaysAmong(days: readonly string[], ownDays: OwnDays): HolidaySpan[] {
  const found = [...new Set(days)].flatMap((day) => holidayAround(day, ownDays) ?? [])
  return [...new Map(found.map((holiday) => [holiday.first, holiday])).values()]
}
