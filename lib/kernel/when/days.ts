import type { DayPart } from "./tokens"

/** `join`: how it follows the day before it. 3月5日至7日 is a range, 3月5日、7日 are two days. */
export type WrittenDay = { part: DayPart; join: "to" | "and" | null; weekday: number | null }

/** What is known about days that are not written in full. */
export type DayInput = {
  /** A day without a year is the one nearest to this day. Null: no year is known. */
  near: string | null
  /** The day that stands before this one in the list, for "6日". */
  last: string | null
  /** What the first number of 3/5/2026 is. Null: not known. */
  first: "month" | "date" | null
}
type DayProblem = "day_unreadable" | "day_without_year" | "day_without_month" | "day_ambiguous"
export type DaysRead = { days: readonly string[] } | { problem: DayProblem }

const DAY_MS = 86_400_000
/** A longer range is a typing error. */
const MOST_DAYS = 31
const two = (n: number): string => String(n).padStart(2, "0")
const time = (day: string): number => Date.parse(`${day}T00:00:00Z`)

/** "2026-03-05" plus so many days. */
export const dayAfter = (day: string, days: number): string =>
  new Date(time(day) + days * DAY_MS).toISOString().slice(0, 10)

/** The days from one ISO day to another; negative when `to` is the earlier. */
export const daysBetween = (from: string, to: string): number => (Date.parse(to) - Date.parse(from)) / DAY_MS

/** 0 = Sunday, of an ISO day. */
export const weekdayOf = (day: string): number => new Date(time(day)).getUTCDay()

/** Saturday or Sunday. */
export const isWeekend = (day: string): boolean => weekdayOf(day) % 6 === 0

/** The ISO day; null when there is none such. */
export function realDay(year: number, month: number, date: number): string | null {
  const day = `${year}-${two(month)}-${two(date)}`
  const made = time(day)
  return Number.isNaN(made) || new Date(made).getUTCDate() !== date ? null : day
}

/** The day with this month and date nearest to another day. */
export function nearestDay(month: number, date: number, near: string): string | null {
  const year = Number(near.slice(0, 4))
  const found = [year - 1, year, year + 1].flatMap((candidate) => realDay(candidate, month, date) ?? [])
  return found.sort((a, b) => Math.abs(time(a) - time(near)) - Math.abs(time(b) - time(near)))[0] ?? null
}

type One = { day: string } | { problem: DayProblem }
const known = (day: string | null): One => (day === null ? { problem: "day_unreadable" } : { day })

/** "6日" after 3月5日 is the 6th of March, "1日" after 3月31日 the 1st of April. */
function nextDate(date: number, last: string): string | null {
  const [year = 0, month = 0] = last.split("-").map(Number)
  const same = realDay(year, month, date)
  if (same !== null && same >= last) return same
  const next = month === 12 ? realDay(year + 1, 1, date) : realDay(year, month + 1, date)
  return next !== null && time(next) - time(last) <= 10 * DAY_MS ? next : null
}

/** Both readings of 3/5/2026 that exist. */
export const openDays = ({ first, second, year }: Extract<DayPart, { kind: "open" }>) => ({
  month: realDay(year, first, second),
  date: realDay(year, second, first),
})

function dayOf(part: DayPart, weekday: number | null, input: DayInput): One {
  switch (part.kind) {
    case "full":
      return known(realDay(part.year, part.month, part.date))
    case "short":
      if (input.near === null) return { problem: "day_without_year" }
      return known(nearestDay(part.month, part.date, input.near))
    case "date": {
      const day = input.last === null ? null : nextDate(part.date, input.last)
      return day === null ? { problem: part.date > 31 ? "day_unreadable" : "day_without_month" } : { day }
    }
    case "open": {
      const { month, date } = openDays(part)
      if (month === date || !month || !date) return known(month ?? date)
      const matching = weekday === null ? [] : [month, date].filter((day) => weekdayOf(day) === weekday)
      if (matching.length === 1 && matching[0]) return { day: matching[0] }
      return input.first === null ? { problem: "day_ambiguous" } : { day: input.first === "month" ? month : date }
    }
  }
}

/**
 * The days of a cell: one, a list, or every day of a range. A problem when one of them cannot be told or does not exist.
 */
export function daysOf(written: readonly WrittenDay[], input: DayInput): DaysRead {
  const days: string[] = []
  for (const { part, join, weekday } of written) {
    const last = days.at(-1)
    const read = dayOf(part, weekday, last ? { ...input, near: last, last } : input)
    if ("problem" in read) return last ? { problem: "day_unreadable" } : read
    if (join === "to" && last) {
      const count = Math.round((time(read.day) - time(last)) / DAY_MS)
      if (count < 1 || count > MOST_DAYS) return { problem: "day_unreadable" }
      for (let n = 1; n <= count; n++) days.push(dayAfter(last, n))
    } else days.push(read.day)
  }
  return { days }
}
