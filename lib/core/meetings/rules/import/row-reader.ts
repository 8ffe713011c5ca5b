import { resolveLocalTime } from "@/lib/kernel/clock-change"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { type Interval, toMinutes } from "@/lib/kernel/interval"
import { type Cell, isBlank, isFormula, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import type { ClockSpan } from "@/lib/kernel/when/clock"
import { type DayInput, dayAfter, daysOf, realDay, weekdayOf } from "@/lib/kernel/when/days"
import { minutesIn } from "@/lib/kernel/when/length"
import type { Role } from "@/lib/kernel/when/tokens"
import type { Written, WrittenClock, WrittenSpan } from "@/lib/kernel/when/written"
import { instantOf, type Zone } from "@/lib/kernel/zoned"
import type { DaySense } from "./day-sense"
import type { ScheduleField } from "./fields"
import type { ScheduleProblem, ScheduleProblemCode } from "./schema"

/** `minutes`: how long a meeting without an end is taken to last; null: it is refused. */
export type TimeContext = {
  zone: Zone
  startsOn: string | null
  endsOn: string | null
  minutes?: number | null
  askMinutes?: () => number | null
  askRepeated?: (day: string, time: string) => "A" | "B"
}
export type Tell = (
  code: ScheduleProblemCode,
  field: ScheduleField,
  data?: ScheduleProblem["data"],
  severity?: ScheduleProblem["severity"],
) => void
export type Cells = Readonly<Record<string, Cell>>

/** A longer meeting is a typing error. */
const LONGEST = 36 * 60

/** The instant of a clock time on a day, in minutes. Times past 24:00 fall on the next day. */
export function minutesAt(day: string, clock: number, zone: Zone, offset: number | null): number | null {
  const date = dayAfter(day, Math.floor(clock / DAY))
  const hour = Math.floor((clock % DAY) / 60)
  const minute = clock % 60
  const instant = instantOf(date, `${hour}:${String(minute).padStart(2, "0")}`, offset === null ? zone : "UTC")
  return instant === null ? null : toMinutes(instant) - (offset ?? 0)
}

type RowSpans = { spans: readonly WrittenSpan[]; written: Written | null; field: ScheduleField; toDay?: Written }

/** Reads one row. Every problem is told with the field in which it stands. */
export class RowReader {
  bad = false
  /** A day is written and cannot be read: the rows below must not take an older one. */
  dayLost = false

  constructor(
    readonly cells: Cells,
    readonly context: TimeContext,
    readonly sense: DaySense,
    readonly read: WhenReader,
    private readonly say: Tell,
  ) {}

  tell(...[code, field, data, severity = "error"]: Parameters<Tell>): null {
    this.say(code, field, data, severity)
    if (severity === "error") this.bad = true
    return null
  }

  /** Undefined: the cell is blank. Null: it is told why it cannot be read. */
  written(field: ScheduleField, role: Role, code: ScheduleProblemCode): Written | null | undefined {
    const cell = this.cells[field]
    if (isBlank(cell)) return undefined
    const written = this.read(cell, role)
    if (written) return written
    const value = { value: textOf(cell).trim().slice(0, 60) }
    if (field === "day" || /[月日号]/.test(value.value)) this.dayLost = true
    return isFormula(cell) ? this.tell("formula_unread", field, value) : this.tell(code, field, value)
  }

  days(written: Written, field: ScheduleField, last: string | null): readonly string[] | null {
    const input: DayInput = { ...this.sense, last }
    const read = daysOf(written.days, input)
    if ("days" in read) return read.days
    this.dayLost = true
    return this.tell(read.problem, field, { value: textOf(this.cells[field]).trim().slice(0, 60) })
  }

  /** The start and end of the row: in one column, or in two. `toDay`: an end that is a day without a time. */
  spans(): RowSpans | null {
    const field: ScheduleField = isBlank(this.cells.from) && !isBlank(this.cells.time) ? "time" : "from"
    const start = this.written(field, "clock", "time_unreadable")
    const end = this.written("to", "clock", "time_unreadable")
    if (start === null || end === null) return null
    if (end && end.spans.length === 0 && end.days.length > 0 && start?.spans.length === 0)
      return { spans: [], written: start, field, toDay: end }
    const [only] = start?.spans ?? []
    const [last] = end?.spans ?? []
    if (!end || !start) {
      if (end && !start) return this.tell("time_missing", "from")
      return { spans: start?.spans ?? [], written: start ?? null, field }
    }
    if (!last || last.to || end.spans.length > 1) return this.tell("time_unreadable", "to", this.value("to"))
    if (!only) return this.tell("time_only_half", field, this.value(field))
    if (start.spans.length > 1) return this.tell("time_unreadable", "to", this.value("to"))
    const [day] = end.days
    const to: WrittenClock = { ...last.from, day: last.from.day ?? day?.part ?? null }
    if (only.to && (only.to.hour !== to.hour || only.to.minute !== to.minute))
      return this.tell("time_unreadable", "to", this.value("to"))
    return { spans: [{ from: only.from, to }], written: start, field }
  }

  /** 周五 below 3月5日 周四 is the 6th. Null when the day above holds, or there is none. */
  byWeekday(weekday: number | null, last: string | null): readonly string[] | null {
    if (weekday === null || last === null || weekday === weekdayOf(last)) return null
    const day = dayAfter(last, (weekday - weekdayOf(last) + 7) % 7)
    this.tell("day_by_weekday", "day", { day }, "warning")
    return [day]
  }

  value(field: ScheduleField): { value: string } {
    return { value: textOf(this.cells[field]).trim().slice(0, 60) }
  }

  /** Like `minutesAt`, but reports a time that the clocks skip, and asks about one that they repeat. */
  private instant(day: string, clock: number, offset: number | null, field: ScheduleField): number | null {
    const { zone, askRepeated } = this.context
    if (offset !== null) return minutesAt(day, clock, zone, offset)
    const date = dayAfter(day, Math.floor(clock / DAY))
    const time = clockText(clock % DAY)
    let found = resolveLocalTime(date, time, zone)
    if (!found.ok && found.refusal.code === "time_repeated" && askRepeated)
      found = resolveLocalTime(date, time + askRepeated(date, time), zone)
    if (found.ok) return found.value
    const { refusal } = found
    if (refusal.code === "no_such_time") return this.tell("time_skipped", field, { time, next: refusal.next })
    return refusal.code === "time_repeated"
      ? this.tell("time_repeated", field, { time, example: `${time} UTC+1` })
      : null
  }

  private withoutEnd(day: string, span: WrittenSpan, clock: ClockSpan, field: ScheduleField): Interval | null {
    const from = this.instant(day, clock.from, span.from.offset, field)
    const length = isBlank(this.cells.length) ? null : minutesIn(textOf(this.cells.length))
    if (length && from !== null) return { from, to: from + length }
    const minutes = this.bad ? null : (this.context.askMinutes?.() ?? this.context.minutes)
    if (this.bad) return null
    if (!minutes && this.context.askMinutes) return this.tell("end_declined", field)
    if (!minutes || from === null) return this.tell("time_missing", field === "time" ? "time" : "to")
    this.tell("end_assumed", field, { minutes }, "note")
    return { from, to: from + minutes }
  }

  /** The span on this day. Its end may lie on a day of its own. */
  interval(day: string, span: WrittenSpan, clock: ClockSpan, field: ScheduleField): Interval | null {
    if (!span.to || clock.to === null) return this.withoutEnd(day, span, clock, field)
    const part = span.to.day
    const own = part && daysOf([{ part, join: null, weekday: null }], { ...this.sense, near: day, last: day })
    const toDay = own ? ("days" in own ? own.days[0] : undefined) : day
    const from = this.instant(day, clock.from, span.from.offset, field)
    const to = toDay === undefined ? null : this.instant(toDay, clock.to, span.to.offset, field)
    if (this.bad) return null
    if (from === null || to === null) return this.tell("time_unreadable", field, this.value(field))
    if (to <= from) return this.tell("ends_before_start", "to")
    if (to - from > LONGEST) return this.tell("meeting_too_long", "to", { hours: Math.round((to - from) / 60) })
    return { from, to }
  }

  /** The weekday told beside or instead of a day must be its own. */
  checkWeekday(day: string | undefined, written: Written | null | undefined): void {
    const weekday = written?.days[0]?.weekday ?? written?.weekday ?? weekdayIn(this.cells.weekday, this.read)
    if (weekday === null || !day || weekday === weekdayOf(day)) return
    this.tell("weekday_disagrees", "day", { day, said: weekday, real: weekdayOf(day) }, "warning")
  }
}

/** 星期四, 周四 and 四; a spreadsheet program may also keep the whole day and show its weekday only. */
export function weekdayIn(cell: Cell | undefined, read: WhenReader): number | null {
  if (isBlank(cell)) return null
  const bare = /^\s*[一二三四五六日天]\s*$/.test(textOf(cell)) ? `周${textOf(cell).trim()}` : (cell ?? null)
  const written = read(bare, "day")
  const part = written?.days[0]?.part
  if (written?.weekday != null || part?.kind !== "full") return written?.weekday ?? null
  const day = realDay(part.year, part.month, part.date)
  return day === null ? null : weekdayOf(day)
}
