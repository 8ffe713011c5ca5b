import { WEEKDAYS, type Weekday, weekdayOf } from "./weekdays"

/** The simple ways to repeat a booking. */
export const EVERY = ["day", "workday", "week", "monthDay", "monthWeekday"] as const
export type Every = (typeof EVERY)[number]

/** Which of a month's Mondays, say, a rule can name. -1 is the last. */
export const MONTH_WEEKS = [1, 2, 3, 4, -1] as const
type MonthWeek = (typeof MONTH_WEEKS)[number]

export type Repeat = {
  every: Every
  /** Every n days, weeks or months. */
  interval: number
  /** For "week": the days. For "monthWeekday": one day. */
  weekdays: readonly Weekday[]
  /** For "monthWeekday". */
  weeks: readonly MonthWeek[]
  /** For "monthDay". Months without this day are skipped. */
  monthDay: number
  end: { by: "count"; count: number } | { by: "day"; day: string } | { by: "never" }
}

const WORKING: readonly Weekday[] = ["MO", "TU", "WE", "TH", "FR"]
const lastOfMonth = (day: string): number =>
  new Date(Date.UTC(Number(day.slice(0, 4)), Number(day.slice(5, 7)), 0)).getUTCDate()

/**
 * The default repetition for a first booking on this ISO day: its weekday, its day of the month, its position in the
 * month.
 */
export function repeatFrom(every: Every, day: string): Repeat {
  const date = Number(day.slice(8, 10))
  return {
    every,
    interval: 1,
    weekdays: every === "workday" ? WORKING : [weekdayOf(day)],
    weeks: [MONTH_WEEKS[Math.ceil(date / 7) - 1] ?? -1],
    monthDay: date,
    end: { by: "count", count: 10 },
  }
}

/** A repetition that was chosen for one first day follows a new one. Several weekdays or weeks stay, and so does a fitting "last". */
export function repeatOnDay(repeat: Repeat, day: string): Repeat {
  if (day === "" || repeat.weekdays.length > 1) return repeat
  const { interval, end, weeks } = repeat
  const keepsWeeks = weeks.length > 1 || (weeks[0] === -1 && Number(day.slice(8, 10)) + 7 > lastOfMonth(day))
  return { ...repeatFrom(repeat.every, day), interval, end, ...(keepsWeeks && { weeks }) }
}

/** The RRULE text without DTSTART (RFC 5545 §3.3.10). An end date includes the whole day. */
export function ruleTextOf({ every, interval, weekdays, weeks, monthDay, end }: Repeat): string {
  const step = interval > 1 ? `;INTERVAL=${interval}` : ""
  const days = WEEKDAYS.filter((day) => weekdays.includes(day)).join(",")
  const inMonth = MONTH_WEEKS.filter((week) => weeks.includes(week)).map((week) => `${week}${weekdays[0] ?? "MO"}`)
  const rule = {
    day: `FREQ=DAILY${step}`,
    workday: `FREQ=WEEKLY;BYDAY=${WORKING.join(",")}`,
    week: `FREQ=WEEKLY${step};BYDAY=${days}`,
    monthDay: `FREQ=MONTHLY${step};BYMONTHDAY=${monthDay}`,
    monthWeekday: `FREQ=MONTHLY${step};BYDAY=${inMonth.join(",")}`,
  }[every]
  if (end.by === "never") return rule
  return `${rule};${end.by === "count" ? `COUNT=${end.count}` : `UNTIL=${end.day.replaceAll("-", "")}`}`
}

/** Converts a rule to its simple form. Null when it has none (e.g. an imported rule); it is then shown as text. */
export function repeatOfRule(rule: string): Repeat | null {
  const parts = new Map(
    rule
      .toUpperCase()
      .split(";")
      .map((part) => part.split("=") as [string, string]),
  )
  const known = ["FREQ", "INTERVAL", "BYDAY", "BYMONTHDAY", "COUNT", "UNTIL"]
  if ([...parts.keys()].some((name) => !known.includes(name))) return null
  const freq = parts.get("FREQ")
  const byDay = parts.get("BYDAY")
  const byMonthDay = parts.get("BYMONTHDAY")
  const until = /^(\d{4})(\d\d)(\d\d)/.exec(parts.get("UNTIL") ?? "")
  const end: Repeat["end"] = until
    ? { by: "day", day: until.slice(1).join("-") }
    : { by: "count", count: Number(parts.get("COUNT") ?? 0) }
  const plain = { interval: Number(parts.get("INTERVAL") ?? 1), weekdays: [], weeks: [], monthDay: 1, end }
  if (freq === "DAILY" && !byDay && !byMonthDay) return { ...plain, every: "day" }
  if (freq === "MONTHLY" && !byDay && /^\d+$/.test(byMonthDay ?? ""))
    return { ...plain, every: "monthDay", monthDay: Number(byMonthDay) }
  if (freq === "MONTHLY" && byDay && !byMonthDay) {
    const named = byDay.split(",")
    const weekday = WEEKDAYS.find((day) => byDay.endsWith(day))
    const weeks = MONTH_WEEKS.filter((week) => named.includes(`${week}${weekday}`))
    return weekday && weeks.length === named.length
      ? { ...plain, every: "monthWeekday", weeks, weekdays: [weekday] }
      : null
  }
  const weekdays = WEEKDAYS.filter((day) => byDay?.split(",").includes(day))
  if (freq !== "WEEKLY" || byMonthDay || weekdays.length === 0 || weekdays.length !== byDay?.split(",").length)
    return null
  const every = plain.interval === 1 && weekdays.join() === WORKING.join() ? "workday" : "week"
  return { ...plain, every, weekdays }
}
