import { DAY } from "./day-minutes"
import { fromMinutes, type Interval, toMinutes } from "./interval"
import { accept, type Outcome, refuse } from "./outcome"
import { dayAfter } from "./when/days"
import { instantsAt, wallClock } from "./zone-offset"
import { dayOf, parseWallTime, timeOf, type Zone } from "./zoned"

/** `next`: the first time after those that the clocks skip. */
export type LocalTimeRefusal =
  | { readonly code: "bad_time" }
  | { readonly code: "no_such_time"; readonly time: string; readonly next: string }
  | { readonly code: "time_repeated"; readonly time: string }

/** A form's time without the A or B that picks one of two equal times. */
export const bareTime = (time: string): string => time.replace(/[AB]$/, "")

/** The time of an instant as a form holds it: "09:30", or "01:30A" and "01:30B" in the hour that the clocks repeat. */
export function formTime(instant: Date, zone: Zone): string {
  const [, second] = instantsAt(wallClock(instant, zone).getTime(), zone)
  return timeOf(instant, zone) + (second === undefined ? "" : second === instant.getTime() ? "B" : "A")
}

/** Compares two form times of one day. */
export const isEarlierTime = (from: string, to: string): boolean =>
  (from.endsWith("A") && to.endsWith("B")) || bareTime(from) < bareTime(to)

/** An entered time in minutes since the epoch. Refuses a time that the clocks skip, and a repeated one without its A or B. */
export function resolveLocalTime(day: string, time: string, zone: Zone): Outcome<number, LocalTimeRefusal> {
  const wall = parseWallTime(day, time)
  if (wall === null) return refuse({ code: "bad_time" })
  const [first, second] = instantsAt(wall, zone)
  if (first === undefined) {
    let next = wall
    while (instantsAt(next, zone).length === 0) next += 60_000
    return refuse({ code: "no_such_time", time: bareTime(time), next: timeOf(new Date(next), "UTC") })
  }
  if (second !== undefined && time === bareTime(time)) return refuse({ code: "time_repeated", time })
  return accept(toMinutes(new Date(time.endsWith("B") ? (second ?? first) : first)))
}

type FormSpan = { readonly day: string; readonly from: string; readonly to: string; readonly endDay: string }

/** Both ends of a form's span, whose order the caller checks. `endDay` "" is the same day. */
export function resolveLocalSpan({ day, from, to, endDay }: FormSpan, zone: Zone): Outcome<Interval, LocalTimeRefusal> {
  const start = resolveLocalTime(day, from, zone)
  if (!start.ok) return start
  const end = resolveLocalTime(endDay || day, to, zone)
  return end.ok ? accept({ from: start.value, to: end.value }) : end
}

/** In a form without a field for the last day, an end before the start is on the next day. */
export const impliedEndDay = ({ day, from, to }: Omit<FormSpan, "endDay">): string =>
  day === "" || isEarlierTime(from, to) ? day : dayAfter(day, 1)

/** The last day of a moved span in such a form. A span of a day or more ends on the day that keeps its length on the clock. */
export function movedEndDay(form: Omit<FormSpan, "endDay">, before: Interval, zone: Zone): string {
  const wall = (minute: number): number => wallClock(fromMinutes(minute), zone).getTime()
  const length = wall(before.to) - wall(before.from)
  const start = parseWallTime(form.day, form.from)
  if (start === null || length < DAY * 60_000) return impliedEndDay(form)
  return dayOf(new Date(start + length), "UTC")
}
