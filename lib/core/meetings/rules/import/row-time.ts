import { DAY } from "@/lib/kernel/day-minutes"
import type { Interval } from "@/lib/kernel/interval"
import { isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { type SpanRead, spansOf } from "@/lib/kernel/when/clock"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Half } from "@/lib/kernel/when/tokens"
import type { Written, WrittenSpan } from "@/lib/kernel/when/written"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { DaySense } from "./day-sense"
import type { ScheduleField } from "./fields"
import { EVENING_BEGINS, NIGHT_ENDS } from "./grid/slots"
import { repeatedDays } from "./repeats"
import { type Cells, minutesAt, RowReader, type Tell, type TimeContext, weekdayIn } from "./row-reader"

/**
 * What a row takes from the rows above it. `unreadable`: the day above is there and cannot be read. `times`: those of the
 * row above.
 */
export type Above = { day: string | null; half: Half | null; unreadable: boolean; times: readonly Interval[] }
export const NOTHING_ABOVE: Above = { day: null, half: null, unreadable: false, times: [] }

/** `times`: several for a range of days or two stretches in one cell, none for a row without a time. */
export type RowTime = { times: readonly Interval[]; above: Above; bad: boolean }

/** What the cells of a row say about its time, taken together. */
type RowParts = {
  /** The days of the row itself; null: the day above holds. */
  days: readonly string[] | null
  half: Half | null
  /** The part of the day comes from a row above. */
  carried: boolean
  spans: readonly WrittenSpan[]
  field: ScheduleField
  /** The last day, where it is written apart. */
  toDay: Written | null
  dayCell: Written | null
  timeCell: Written | null
  allDay: boolean
}

/** Null: a day or a time is there and cannot be read, which is told. `days` may be known nevertheless. */
function partsOf(row: RowReader, above: Above): RowParts | { days: readonly string[] | null } {
  const { cells, read } = row
  const dayCell = row.written("day", "day", "day_unreadable") ?? null
  const written = dayCell && dayCell.days.length > 0 ? row.days(dayCell, "day", above.day) : null
  const period = isBlank(cells.period) ? null : read(cells.period, "clock")
  if (!isBlank(cells.period) && !period) row.tell("time_unreadable", "period", row.value("period"))
  const clock = row.spans()
  const timeCell = clock?.written ?? null
  const timeDays = timeCell && timeCell.days.length > 0 ? row.days(timeCell, clock?.field ?? "time", above.day) : null
  const weekday = dayCell?.weekday ?? weekdayIn(cells.weekday, read)
  const days = written ?? timeDays ?? (row.bad ? null : row.byWeekday(weekday, above.day))
  if (row.bad || !clock) return { days }
  const toDay = row.written("toDay", "day", "day_unreadable") ?? clock.toDay ?? null
  const own = dayCell?.half ?? period?.half ?? timeCell?.half ?? null
  return {
    days,
    half: own ?? (written === null ? above.half : null),
    carried: own === null,
    spans: [clock.spans, period?.spans ?? [], clocksBeside(dayCell, toDay)].find((some) => some.length > 0) ?? [],
    field: clock.field,
    toDay,
    dayCell,
    timeCell,
    allDay:
      yesOrNo(textOf(cells.allDay)) === true ||
      textOf(cells.allDay).trim() === "全天" ||
      [timeCell, period, dayCell].some((cell) => cell?.allDay),
  }
}

/** The times in the cells of the first and the last day. Programs write a day alone as 2026-03-05 00:00. */
function clocksBeside(dayCell: Written | null, toDay: Written | null): readonly WrittenSpan[] {
  const [from, ...others] = dayCell?.spans ?? []
  const [to] = toDay?.spans ?? []
  if (from && !from.to && others.length === 0 && to) return [{ from: from.from, to: to.from }]
  return (dayCell?.spans ?? []).filter((span) => span.to !== null || span.from.hour + span.from.minute > 0)
}

/** A row without a time is a heading; parallel meetings have their time in the first row only. */
function withoutTime(row: RowReader, parts: RowParts, above: Above): readonly Interval[] {
  const { cells } = row
  const place = !isBlank(cells.room)
  if (!isBlank(cells[parts.field]) && parts.timeCell?.days.length === 0)
    row.tell("time_only_half", parts.field, row.value(parts.field))
  else if (parts.half && !parts.carried && !isBlank(cells.period) && "time" in cells && parts.days !== null)
    row.tell("time_only_half", "period", row.value("period"))
  else if (parts.days !== null) row.tell("time_absent", "time", {}, "warning")
  else if (place && above.times.length > 0) {
    row.tell("time_from_above", "time", {}, "warning")
    return above.times
  }
  return []
}

/** Whole days, also several. Programs write the midnight after the last one as its end. */
function wholeDays(row: RowReader, first: readonly string[], lastDay: string | null, ends: boolean): Interval[] {
  const [start = ""] = first
  const until = lastDay !== null && ends && lastDay > start ? dayAfter(lastDay, -1) : lastDay
  const days = [...first]
  for (let day = start; until !== null && day < until && days.length < 31; ) {
    day = dayAfter(day, 1)
    days.push(day)
  }
  row.tell("all_day", "time", {}, "warning")
  const at = (day: string, clock: number): number => minutesAt(day, clock, row.context.zone, null) ?? 0
  return days.map((day) => ({ from: at(day, 0), to: at(day, DAY) }))
}

/** 上午 in a merged or repeated cell above holds as long as it does not contradict the time. */
function clocksOf(spans: readonly WrittenSpan[], { half, carried }: RowParts, wholeDay: boolean): SpanRead[] {
  const read = spansOf(spans, { half, wholeDay })
  const failed = read.some((result) => "problem" in result)
  return failed && carried ? spansOf(spans, { half: null, wholeDay }) : read
}

/**
 * True for 2:30-5:00 as a clerk writes the afternoon, although the file also has 16:00. Not for 02:30 or 2:30:00, as programs
 * write the night, and not below a meeting of that day's evening or night.
 */
function isOfficeHours(row: RowReader, day: string, { spans, field }: RowParts, above: Above): boolean {
  if (!spans.every(({ from, to }) => from.hour <= 12 && (to?.hour ?? 0) <= 12)) return false
  if (!spans.some(({ from, to }) => from.hour <= 5 && (to?.hour ?? 0) <= 7)) return false
  const text = textOf(row.cells[field])
  if (!/(?<![\d:：])[1-5][:：点时](?!\d\d[:：])/.test(text)) return false
  const at = (hour: number): number => minutesAt(day, hour * 60, row.context.zone, null) ?? 0
  return !above.times.some(({ from, to }) => to > at(0) && (from < at(6) || from >= at(18)))
}

/** A programme lists the small hours below the evening that they follow, under that evening's day. A timestamp means what it says, and so does 3月5日凌晨. */
function goesOnPastMidnight(
  row: RowReader,
  day: string,
  { timeCell, dayCell, spans }: RowParts,
  above: Above,
): boolean {
  if (timeCell?.days.length || dayCell?.spans.length || (dayCell && spans[0]?.from.half === "night")) return false
  const at = (clock: number): number => minutesAt(day, clock, row.context.zone, null) ?? 0
  return above.day === day && above.times.some(({ from, to }) => to > at(EVENING_BEGINS) && from < at(DAY + NIGHT_ENDS))
}

/** Every stretch of time on every day. */
function timesOn(row: RowReader, days: readonly string[], parts: RowParts, above: Above): readonly Interval[] {
  const { field, toDay } = parts
  const part = toDay?.days[0]?.part
  const spans = part ? parts.spans.map(({ from, to }) => ({ from, to: to && { ...to, day: part } })) : parts.spans
  const clocks = clocksOf(spans, parts, row.sense.wholeDay && !isOfficeHours(row, days[0] ?? "", parts, above))
  for (const clock of clocks)
    if ("problem" in clock)
      row.tell(clock.problem, clock.problem === "ends_before_start" ? "to" : field, row.value(field))
    else
      for (const code of clock.told) row.tell(code, field, row.value(field), code === "next_day" ? "note" : "warning")
  return days.flatMap((day) =>
    clocks.flatMap((clock, index) => {
      const span = spans[index]
      if ("problem" in clock || !span) return []
      const isLate =
        days.length === 1 && clock.from < NIGHT_ENDS && !span.to?.day && goesOnPastMidnight(row, day, parts, above)
      if (isLate) row.tell("after_midnight", field, { day: dayAfter(day, 1) }, "warning")
      return row.interval(isLate ? dayAfter(day, 1) : day, span, clock, field) ?? []
    }),
  )
}

/**
 * Reads the day and the times of a row from all its cells together: 上午 may stand in the day's cell, in a column of its own
 * or beside the time. A blank day is the day above, but never one from above a day that cannot be read.
 */
export function readRowTime(
  cells: Cells,
  context: TimeContext,
  sense: DaySense,
  above: Above,
  read: WhenReader,
  tell: Tell,
): RowTime {
  const row = new RowReader(cells, context, sense, read, tell)
  const parts = partsOf(row, above)
  const own = parts.days
  const day = own?.at(-1) ?? above.day
  const half = "half" in parts ? parts.half : above.half
  const next: Above =
    own === null && row.dayLost
      ? { ...NOTHING_ABOVE, unreadable: true }
      : { ...above, day, half, unreadable: own === null && above.unreadable, times: [] }
  if (row.bad || !("spans" in parts)) return { times: [], above: next, bad: true }
  if (parts.spans.length === 0 && !parts.allDay) {
    const times = withoutTime(row, parts, above)
    return { times, above: { ...next, times }, bad: row.bad }
  }
  const first = own ?? (above.day === null ? [] : [above.day])
  if (first.length === 0) {
    row.tell(above.unreadable ? "day_above_unreadable" : parts.dayCell ? "day_only_weekday" : "day_missing", "day")
    return { times: [], above: next, bad: true }
  }
  const days = repeatedDays(row, first)
  row.checkWeekday(days[0], parts.dayCell ?? parts.timeCell)
  const lastDay = parts.toDay ? (row.days(parts.toDay, "toDay", days[0] ?? null)?.[0] ?? null) : null
  const clocks = parts.spans.flatMap(({ from, to }) => [from, ...(to ? [to] : [])])
  const midnight = clocks.every(({ hour, minute }) => hour + minute === 0)
  const times = row.bad
    ? []
    : parts.allDay && midnight
      ? wholeDays(row, days, lastDay, clocks.length > 1)
      : timesOn(row, days, parts, above)
  for (const text of [...(parts.timeCell?.remarks ?? []), ...(parts.dayCell?.remarks ?? [])])
    row.tell("remark_unread", parts.field, { value: text }, "warning")
  const { startsOn, endsOn } = context
  const outside = days.find((date) => (startsOn !== null && date < startsOn) || (endsOn !== null && date > endsOn))
  if (outside) row.tell("outside_event", "day", { day: outside }, "warning")
  return { times: row.bad ? [] : times, above: { ...next, times: row.bad ? [] : times }, bad: row.bad }
}
