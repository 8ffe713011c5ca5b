import { leadingDatePart } from "./date-order"
import type { DayWords, MonthWords, YearWords } from "./day-words"
import { dayAfter, daysOf, openDays, realDay, weekdayOf } from "./days"
import { FESTIVALS } from "./festival-names"
import { festivalDay, lunarDay } from "./festivals"
import { monthsAfter, workingDayAfter } from "./period"
import type { DayPart } from "./tokens"

/**
 * `today`: the ISO day on which the words are said. `works`: whether a day is a working day. `latest`: 前 or 内 follows. `after`: the
 * first day of the span that these words end.
 */
export type DayContext = {
  readonly today: string
  readonly works: (day: string) => boolean
  readonly latest: boolean
  readonly after: string | null
}

/** A date without a year that lies up to so many days back may mean that day, or next year's. */
const RECENT_DAYS = 62
const isDay = (day: string | null): day is string => day !== null
const yearOf = (day: string): number => Number(day.slice(0, 4))
const yearsMeant = (words: YearWords | null, today: string): number[] =>
  words
    ? ["year" in words ? words.year : yearOf(today) + words.ahead]
    : [-1, 0, 1, 2].map((more) => yearOf(today) + more)

/** Of the same day in several years, the next one, and one that has only just passed. */
function coming(days: readonly (string | null)[], today: string): string[] {
  const all = days.filter(isDay)
  if (days.length === 1) return all
  const next = all.find((day) => day >= today && day <= dayAfter(today, 400))
  return all.filter((day) => day === next || (day < today && day >= dayAfter(today, -RECENT_DAYS)))
}

function datesMeant(part: DayPart, { today, after }: DayContext): string[] {
  if (after !== null) {
    const read = daysOf([{ part, join: null, weekday: null }], { near: after, last: after, first: leadingDatePart() })
    return "days" in read ? [...read.days] : []
  }
  switch (part.kind) {
    case "full":
      return [realDay(part.year, part.month, part.date)].filter(isDay)
    case "open": {
      const readings = openDays(part)
      const first = leadingDatePart()
      const usual = first && readings[first]
      return usual ? [usual] : Object.values(readings).filter(isDay)
    }
    case "short":
      return coming(
        yearsMeant(null, today).map((year) => realDay(year, part.month, part.date)),
        today,
      )
    case "date":
      return Array.from({ length: RECENT_DAYS }, (_, more) => dayAfter(today, more))
        .filter((day) => Number(day.slice(8)) === part.date)
        .slice(0, 1)
  }
}

/** Weeks begin on Monday. */
export const mondayOf = (day: string): string => dayAfter(day, -((weekdayOf(day) + 6) % 7))

/** The first days of the months that can be meant. */
function monthsMeant(words: MonthWords, today: string): (string | null)[] {
  const first = `${today.slice(0, 8)}01`
  if ("ahead" in words) return [monthsAfter(first, words.ahead)]
  if ("month" in words) return yearsMeant(words.year, today).map((year) => realDay(year, words.month, 1))
  return [monthsAfter(first, 3 * words.quartersAhead + ((12 - Number(today.slice(5, 7))) % 3))]
}

function dayInMonth(
  first: string,
  date: Extract<DayWords, { kind: "month" }>["date"],
  { works }: DayContext,
): string | null {
  const next = monthsAfter(first, 1)
  if (typeof date === "object") {
    const from = date.nth < 0 ? dayAfter(next, -7) : dayAfter(first, 7 * (date.nth - 1))
    const day = dayAfter(from, (date.weekday - weekdayOf(from) + 7) % 7)
    return day < next ? day : null
  }
  if (date === "firstWorking") return workingDayAfter(dayAfter(first, -1), 1, works)
  if (date === "lastWorking") return workingDayAfter(next, -1, works)
  return typeof date === "number" ? realDay(yearOf(first), Number(first.slice(5, 7)), date) : dayAfter(next, -1)
}

/** The days of each festival that can be meant, earliest first. For 节前 all festivals are one series. */
export function festivalSeries({ names, year }: Extract<DayWords, { kind: "festival" }>, today: string): string[][] {
  const series = (names.length > 0 ? names : FESTIVALS).map((name) =>
    yearsMeant(year, today)
      .map((each) => festivalDay(name, each))
      .filter(isDay),
  )
  return names.length > 0 ? series : [series.flat().sort()]
}

/** The ISO days that the words can mean. None when there is no such day; several when only the writer can tell. */
export function daysMeant(words: DayWords, context: DayContext): string[] {
  const { today, works, latest, after } = context
  switch (words.kind) {
    case "date":
      return datesMeant(words.part, context)
    case "near":
      return [dayAfter(today, words.days)]
    case "weekday": {
      const from = words.weeks === null ? (after ?? today) : today
      const day = dayAfter(mondayOf(from), ((words.weekday + 6) % 7) + 7 * (words.weeks ?? 0))
      if (words.weeks !== null || day > from) return [day]
      return day === from && after === null ? [day, dayAfter(day, 7)] : [dayAfter(day, 7)]
    }
    case "week": {
      const monday = dayAfter(mondayOf(today), 7 * words.weeks)
      if (words.weekend && !latest) return [dayAfter(monday, 5), dayAfter(monday, 6)]
      const last = workingDayAfter(dayAfter(monday, words.weekend ? 5 : 7), -1, works)
      // A week of holidays, or one whose working days are over, ends on Sunday.
      return [last < monday || (words.weeks === 0 && last < today) ? dayAfter(monday, 6) : last]
    }
    case "month": {
      const firsts = monthsMeant(words.month, today)
      // Only the years that can be meant are asked for their working days.
      const ends = coming(
        firsts.map(
          (first) => first && dayInMonth(first, typeof words.date === "number" ? words.date : "last", context),
        ),
        today,
      )
      return ends.map((day) => dayInMonth(`${day.slice(0, 8)}01`, words.date, context)).filter(isDay)
    }
    case "festival":
      return festivalSeries(words, today).flatMap((days) => days.find((day) => words.year || day >= today) ?? [])
    case "lunar": {
      const days = yearsMeant(null, today).map((year) => lunarDay(year, words.month, words.date || 1))
      return coming(
        days.map((day) => day && dayAfter(day, words.date === 0 ? -1 : 0)),
        today,
      )
    }
  }
}
