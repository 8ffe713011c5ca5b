import { hourOf } from "@/lib/kernel/when/clock"
import { type DayInput, dayAfter, daysOf } from "@/lib/kernel/when/days"
import { timesIn } from "@/lib/kernel/when/find"
import { readWritten, type Written } from "@/lib/kernel/when/written"

/** Hotels count whoever arrives before this hour as a guest of the night before. */
export const NIGHT_ENDS = 6

/** The day of an arrival, and the first night that it needs. */
export type Arrival = { readonly day: string; readonly firstNight: string }

/** A time of exactly 00:00 or 00:00:00 is how programs write a day without a time. */
export function isInTheNight({ spans, half }: Written): boolean {
  const clock = spans[0]?.from
  if (!clock) return half === "night"
  const part = clock.half ?? half
  const hour = part ? (hourOf(clock.hour, part) ?? clock.hour) : clock.hour
  return hour < NIGHT_ENDS && (part !== null || hour > 0 || clock.minute > 0)
}

/**
 * The one day of a cell. A day without a year is that nearest to `near`, and one without a month the first from ten days before
 * it. Null when the cell names no day, or several.
 */
export function arrivalOf(written: Written, near: string, first: DayInput["first"] = null): Arrival | null {
  const read = daysOf(written.days, { near, last: null, first })
  const part = written.days.length === 1 ? written.days[0]?.part : undefined
  const around = (date: number): string[] =>
    Array.from({ length: 31 }, (_, days) => dayAfter(near, days - 10)).filter((day) => Number(day.slice(8)) === date)
  const days = "days" in read ? read.days : part?.kind === "date" ? around(part.date).slice(0, 1) : []
  const [named] = days
  if (!named || days.length > 1) return null
  const day = written.spans[0]?.from.next ? dayAfter(named, 1) : named
  return { day, firstNight: isInTheNight(written) ? dayAfter(day, -1) : day }
}

/** The arrival in the free text of a receipt: "11日 15:00 G1234", "1月12日凌晨2点到站". */
export function arrivalIn(text: string, near: string): Arrival | null {
  for (const words of [text, ...timesIn(text).map((time) => time.words)]) {
    const written = readWritten(words, "day")
    const arrival = written && arrivalOf(written, near)
    if (arrival) return arrival
  }
  return null
}
