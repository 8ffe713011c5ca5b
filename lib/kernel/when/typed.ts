import { clockText, DAY } from "../day-minutes"
import { hourOf } from "./clock"
import { dayAfter, nearestDay, realDay, weekdayOf } from "./days"
import { readWritten, type Written } from "./written"

/** What a field of a form holds: "2027-01-12", "09:30" or "2027-01-12T09:30". */
export type WhenKind = "day" | "time" | "dayAndTime"

/** `near`: a day without a year is the one nearest to this day. */
type Around = { readonly today: string; readonly near: string }

const NEAR_DAYS = ["昨天", "今天", "明天", "后天"]
const NEAR_DAY = new RegExp(`^(?:${NEAR_DAYS.join("|")})`)
const WEEKDAY = /^(上|本|这|下下|下)?个?(?:周|星期|礼拜)([一二三四五六日天])/
const WEEKS: Readonly<Record<string, number>> = { 上: -1, 本: 0, 这: 0, 下: 1, 下下: 2 }
/** 9, 930 and 0930. */
const DIGITS = /^(\d{1,2}?)(\d\d)?$/

/** Weeks begin on Monday. A weekday without its week is the next such day, today included. */
function dayOfWeek(today: string, week: string | undefined, name: string): string {
  const ahead = Math.min(6, "一二三四五六日天".indexOf(name)) - ((weekdayOf(today) + 6) % 7)
  return dayAfter(today, week === undefined ? (ahead + 7) % 7 : ahead + 7 * (WEEKS[week] ?? 0))
}

function dayIn({ days: [day, ...more] }: Written, near: string): string | null {
  if (!day || more.length > 0) return null
  const { part, weekday } = day
  const found =
    part.kind === "full" && part.year >= 1000
      ? realDay(part.year, part.month, part.date)
      : part.kind === "short"
        ? nearestDay(part.month, part.date, near)
        : null
  return found !== null && (weekday === null || weekdayOf(found) === weekday) ? found : null
}

function timeIn({ spans: [span, ...more] }: Written): string | null {
  if (!span || span.to || more.length > 0 || span.from.next || span.from.offset !== null) return null
  const { hour, minute, half } = span.from
  const minutes = (half ? (hourOf(hour, half) ?? Number.NaN) : hour) * 60 + minute
  return minutes < DAY && minute < 60 ? clockText(minutes) : null
}

/** What was typed into a field, as the field holds it. Null when it is no day or time, or could be several. */
export function readTyped(kind: WhenKind, typed: string, { today, near }: Around): string | null {
  const text = typed
    .normalize("NFKC")
    .trim()
    .replace(NEAR_DAY, (word) => `${dayAfter(today, NEAR_DAYS.indexOf(word) - 1)} `)
    .replace(WEEKDAY, (_, week: string | undefined, name: string) => `${dayOfWeek(today, week, name)} `)
  if (kind === "time") {
    const [, hour, minute = "00"] = (text.length === 2 ? [text, text] : DIGITS.exec(text)) ?? []
    const written = readWritten(hour && /^\d+$/.test(hour) ? `${hour}:${minute}` : text, "clock")
    return written?.days.length === 0 ? timeIn(written) : null
  }
  const written = readWritten(text, "day")
  const day = written && dayIn(written, near)
  if (!written || !day) return null
  if (kind === "day") return written.spans.length === 0 ? day : null
  const time = timeIn(written)
  return time && `${day}T${time}`
}

const ANY_DAY = "2000-01-01"
const WHOLE = { day: (day: string) => `${day}T00:00`, time: (time: string) => `${ANY_DAY}T${time}`, dayAndTime: String }

/** The end that keeps a span as long as it was when its start has moved. Null when a time would leave its day. */
export function endAfterMove(kind: WhenKind, before: { from: string; to: string }, from: string): string | null {
  const at = (value: string): number => Date.parse(`${WHOLE[kind](value)}:00Z`)
  const length = at(before.to) - at(before.from)
  const end = new Date(at(from) + length)
  if (!(length >= 0) || Number.isNaN(end.getTime())) return null
  const [day = "", time = ""] = end.toISOString().slice(0, 16).split("T")
  if (kind === "time") return day === ANY_DAY ? time : null
  return kind === "day" ? day : `${day}T${time}`
}
