import { DAY } from "../day-minutes"
import type { Half } from "./tokens"
import type { WrittenClock, WrittenSpan } from "./written"

/** Something that was concluded from a time and does not stand in it. */
type ClockTold = "afternoon_assumed" | "night_time" | "next_day" | "half_disagrees"
/** Minutes after midnight of the first day; from 1440 on the next day. */
export type ClockSpan = { from: number; to: number | null; told: readonly ClockTold[] }

/** `half`: 上午 or 下午 from another cell of the row. `wholeDay`: the file writes 14:30, so 2:30 is not the afternoon. */
export type ClockInput = { half: Half | null; wholeDay: boolean }

/** A longer meeting is not concluded from an end that stands before its start. */
const LONGEST_GUESS = 600
/** Duties begin in the evening and end in the morning. */
const EVENING = 17 * 60
const MORNING = 9 * 60

/** The hour from 0 to 28 by the part of the day. Null when the two contradict each other. */
export function hourOf(hour: number, half: Half): number | null {
  const within = (first: number, last: number): boolean => hour >= first && hour <= last
  switch (half) {
    case "night":
      return hour === 12 ? 0 : within(0, 6) ? hour : null
    case "am":
      return hour === 12 ? 0 : within(0, 11) ? hour : null
    case "morning":
      return within(4, 12) ? hour : null
    case "noon":
      return within(1, 3) ? hour + 12 : within(11, 15) ? hour : null
    case "afternoon":
      return within(1, 8) ? hour + 12 : hour === 0 ? 12 : within(12, 20) ? hour : null
    case "pm":
      return within(1, 11) ? hour + 12 : within(12, 23) ? hour : null
    case "evening":
      return hour === 12 || hour === 0 ? 24 : within(4, 11) ? hour + 12 : within(16, 24) ? hour : null
  }
}

const literal = ({ hour, minute, next }: WrittenClock): number => hour * 60 + minute + (next ? DAY : 0)
const withHalf = (clock: WrittenClock, half: Half): number | null => {
  const hour = hourOf(clock.hour, half)
  return hour === null ? null : literal({ ...clock, hour })
}

function startOf(span: WrittenSpan, after: number | null, input: ClockInput): ClockSpan | null {
  const { from, to } = span
  const plain = literal(from)
  if (from.half) {
    const minutes = withHalf(from, from.half)
    return minutes === null ? null : { from: minutes, to: null, told: [] }
  }
  const done = (minutes: number, ...notes: ClockTold[]): ClockSpan => ({ from: minutes, to: null, told: notes })
  if (from.next || from.offset !== null || from.hour > 12) {
    const against = input.half && from.hour > 12 && !from.next && withHalf(from, input.half) === null
    return against ? done(plain, "half_disagrees") : done(plain)
  }
  // 2:30-5:00 PM: the word at the end counts for both, as far as the start stays before the end.
  if ((to?.half === "pm" || to?.half === "afternoon") && from.hour < 12) {
    const end = withHalf(to, to.half)
    if (end !== null && plain + 720 < end) return done(plain + 720)
    return done(plain)
  }
  if (after !== null && plain < after && plain + 720 >= after) return done(plain + 720)
  if (input.half) {
    const minutes = withHalf(from, input.half)
    return minutes === null ? null : done(minutes)
  }
  if (from.hour < 1 || from.hour > 5) return done(plain)
  return input.wholeDay ? done(plain, "night_time") : done(plain + 720, "afternoon_assumed")
}

/**
 * The end of a span that starts at `from`. Null when it is not later, or later only by guessing. `wholeDay`: the start is
 * written as 14:30, so 5:00 is no afternoon.
 */
function endOf(
  to: WrittenClock,
  from: number,
  wholeDay: boolean,
): { minutes: number; told: readonly ClockTold[] } | null {
  const near = (minutes: number): boolean => minutes > from && minutes - from <= LONGEST_GUESS
  if (to.half) {
    const minutes = withHalf(to, to.half)
    if (minutes === null) return null
    if (minutes > from) return { minutes, told: [] }
    return near(minutes + DAY) ? { minutes: minutes + DAY, told: [] } : null
  }
  const plain = literal(to)
  if (plain > from) return { minutes: plain, told: [] }
  if (!wholeDay && to.hour >= 1 && to.hour <= 12 && near(plain + 720)) {
    // 下午2:30-5:00 and 中午12:00-1:30 say it; 9:00-3:00 leaves it to the reader.
    return { minutes: plain + 720, told: from >= 720 ? [] : ["afternoon_assumed"] }
  }
  const overnight = from >= EVENING && from < DAY && plain <= MORNING
  return overnight || near(plain + DAY) ? { minutes: plain + DAY, told: ["next_day"] } : null
}

export type SpanRead = ClockSpan | { problem: "time_unreadable" | "ends_before_start" }

/**
 * The times of a cell as minutes, in their order. An end without 上午 or 下午 is the first such time after its start. Ends
 * with a day of their own are left to the caller (`to` is then counted from that day's midnight).
 */
export function spansOf(spans: readonly WrittenSpan[], input: ClockInput): SpanRead[] {
  const read: SpanRead[] = []
  let after: number | null = null
  for (const span of spans) {
    const start = startOf(span, after, input)
    if (!start) return [{ problem: "time_unreadable" }]
    const { to } = span
    if (!to) {
      read.push(start)
      continue
    }
    if (to.day) {
      const minutes = to.half ? withHalf(to, to.half) : literal(to)
      read.push(minutes === null ? { problem: "time_unreadable" } : { ...start, to: minutes })
      continue
    }
    const end = endOf(to, start.from, span.from.hour > 12)
    if (!end) return [{ problem: "ends_before_start" }]
    read.push({ from: start.from, to: end.minutes, told: [...start.told, ...end.told] })
    after = end.minutes
  }
  return read
}
