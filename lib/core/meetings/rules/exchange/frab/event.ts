import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { spansOf } from "@/lib/kernel/when/clock"
import { realDay } from "@/lib/kernel/when/days"
import { minutesIn } from "@/lib/kernel/when/length"
import type { Zone } from "@/lib/kernel/zoned"
import { LONGEST_MEETING } from "../../meeting-time"
import { readDuration } from "../ics/wall"
import { isZone, knownZone } from "../local-time"
import { type ProgrammeMeeting, type ProgrammePerson, type ReportFault, shorten } from "../programme"

/** An event as read from the XML or JSON form: texts as written, "" when missing. */
export type FrabEvent = {
  line: number
  id: string
  guid: string
  title: string
  subtitle: string
  type: string
  track: string
  room: string
  /** The ISO day under which it is listed. */
  day: string
  date: string
  start: string
  duration: string
  end: string
  abstract: string
  description: string
  persons: readonly { id: string; guid: string; name: string }[]
}

/** The header of the schedule. */
export type FrabHead = { title: string; zoneName: string; dayChange: string }

export type FrabContext = {
  /** The zone of times without one. */
  zone: Zone
  /** Called for each event whose zone is named neither by its time nor by the file. */
  assumed: (line: number) => void
  tell: ReportFault
}

const STAMP = /^(\d{4}-\d{2}-\d{2})T(\d{2}):(\d{2})(?::\d{2}(?:\.\d+)?)?(Z|[+-]\d{1,2}:?\d{2})?$/
const CLOCK = /^([01]?\d|2[0-3]):([0-5]\d)(?::[0-5]\d)?$/
/** hh:mm, hh:mm:ss, or d:hh:mm:ss for more than a day. */
const LENGTH = /^(?:(\d{1,2}):)?(\d{1,3}):([0-5]\d):([0-5]\d)$|^(\d{1,3}):([0-5]\d)$/

/** 1:30, and as other programs write it: 45, 90 min, PT90M. */
function lengthOf(text: string): number | null {
  const found = LENGTH.exec(text)
  if (!found) {
    const period = readDuration(text)
    if (period) return period.days * 1440 + period.minutes
    return /^\d{1,4}$/.test(text) ? Number(text) : minutesIn(text)
  }
  const [, days = "0", h = "0", m = "0", , hours, minutes] = found
  return hours === undefined ? Number(days) * 1440 + Number(h) * 60 + Number(m) : Number(hours) * 60 + Number(minutes)
}

const offsetMinutes = (text: string): number => {
  if (text === "Z") return 0
  const [, sign, hours, minutes] = /^([+-])(\d{1,2}):?(\d{2})$/.exec(text) ?? []
  return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes))
}

/** Times before the hour at which the programme's day changes belong to the following calendar day. */
function calendarDay(day: string, clock: number, dayChange: string): string {
  const change = CLOCK.exec(dayChange)
  const early = change !== null && clock < Number(change[1]) * 60 + Number(change[2])
  if (!early) return day
  const date = new Date(`${day}T00:00:00Z`)
  date.setUTCDate(date.getUTCDate() + 1)
  return Number.isNaN(date.getTime()) ? day : date.toISOString().slice(0, 10)
}

type Clock = { day: string; clock: number; offset: number | undefined }

/** A date as other programs write it: 2026.3.5 9:00, 202603050900, seconds since 1970. `clock` null: the day alone. */
function otherDate(text: string): (Omit<Clock, "clock"> & { clock: number | null }) | null {
  const { days = [], spans = [] } = whenReader()(text, "day") ?? {}
  const part = days.length === 1 ? days[0]?.part : undefined
  const day = part?.kind === "full" ? realDay(part.year, part.month, part.date) : null
  if (day === null || spans.length > 1 || spans[0]?.to) return null
  const [clock] = spansOf(spans, { half: null, wholeDay: true })
  if (clock && "problem" in clock) return null
  return { day, clock: clock?.from ?? null, offset: spans[0]?.from.offset ?? undefined }
}

function clockOf(event: FrabEvent, head: FrabHead): Clock | null {
  const stamp = STAMP.exec(event.date)
  if (stamp) {
    const offset = stamp[4] === undefined ? undefined : offsetMinutes(stamp[4])
    return { day: stamp[1] ?? "", clock: Number(stamp[2]) * 60 + Number(stamp[3]), offset }
  }
  const date = event.date === "" ? null : otherDate(event.date)
  if (event.date !== "" && date === null) return null
  if (date && date.clock !== null) return { ...date, clock: date.clock }
  const start = CLOCK.exec(event.start)
  if (!start) return null
  const clock = Number(start[1]) * 60 + Number(start[2])
  // Some programs write the day alone as the date. It is the day of the programme where the two are the same.
  const listed = date === null || date.day === event.day
  return { day: listed ? calendarDay(event.day, clock, head.dayChange) : date.day, clock, offset: undefined }
}

function startOf(event: FrabEvent, head: FrabHead, context: FrabContext): number | null {
  const { line } = event
  const { tell } = context
  const clock = clockOf(event, head)
  if (!clock) {
    tell(line, "time_unreadable", { text: shorten(event.date || event.start), title: shorten(event.title) })
    return null
  }
  const midnight = Date.parse(`${clock.day}T00:00:00Z`)
  if (Number.isNaN(midnight) || new Date(midnight).toISOString().slice(0, 10) !== clock.day) {
    tell(line, "time_unreadable", { text: shorten(clock.day), title: shorten(event.title) })
    return null
  }
  if (clock.offset !== undefined) return midnight / 60_000 + clock.clock - clock.offset
  const named = head.zoneName !== "" && isZone(head.zoneName)
  if (!named) context.assumed(line)
  const zone = named ? head.zoneName : context.zone
  const local = knownZone(zone).at(clock.day, clock.clock)
  if (local && !local.gap) return local.minutes
  tell(line, local ? "time_in_gap" : "time_unreadable", {
    text: `${clock.day} ${event.start || event.date.slice(11, 16)}`,
    title: shorten(event.title),
    zone,
  })
  return null
}

function endOf(event: FrabEvent, from: number, tell: ReportFault): number | null {
  const { line, title } = event
  const stamp = STAMP.exec(event.end)
  if (stamp?.[4] !== undefined)
    return Date.parse(`${stamp[1]}T${stamp[2]}:${stamp[3]}:00Z`) / 60_000 - offsetMinutes(stamp[4])
  const minutes = lengthOf(event.duration.trim())
  if (minutes !== null) return from + minutes
  const end = CLOCK.exec(event.end)
  const start = CLOCK.exec(event.start)
  if (end && start) {
    const length = (Number(end[1]) - Number(start[1])) * 60 + Number(end[2]) - Number(start[2])
    return from + (length < 0 ? length + 1440 : length)
  }
  tell(line, "duration_unreadable", { text: shorten(event.duration || event.end), title: shorten(title) })
  return null
}

function peopleOf(event: FrabEvent): ProgrammePerson[] {
  const people = new Map<string, ProgrammePerson>()
  for (const { id, guid, name } of event.persons) {
    const shown = name.trim()
    const key = id || guid || shown
    if (key !== "" && !people.has(key)) people.set(key, { id: key, name: shown || key, role: "SPEAK", optional: false })
  }
  return [...people.values()]
}

/** Converts an event to a meeting, with its speakers as people. Null when it has faults, which have been reported. */
export function frabMeeting(event: FrabEvent, head: FrabHead, context: FrabContext): ProgrammeMeeting | null {
  const { tell } = context
  const { line, id, guid } = event
  const title = event.title.trim()
  const key = guid || id
  if (key === "" || title === "") {
    tell(line, "missing", { what: key === "" ? "id" : "title", title: shorten(title) })
    return null
  }
  const from = startOf(event, head, context)
  const to = from === null ? null : endOf(event, from, tell)
  if (from === null || to === null) return null
  if (to <= from) {
    tell(line, "ends_before_start", { title: shorten(title) })
    return null
  }
  if (to - from > LONGEST_MEETING) {
    tell(line, "too_long", {
      title: shorten(title),
      hours: Math.round((to - from) / 60),
      most: LONGEST_MEETING / 60,
    })
    return null
  }
  const paragraphs = [event.subtitle, event.abstract, event.description]
    .map((text) => text.trim())
    .filter((text) => text !== "")
  return {
    id: key,
    code: id || guid,
    line,
    title,
    kind: event.type.trim(),
    from,
    to,
    room: event.room.trim(),
    people: peopleOf(event),
    track: event.track.trim(),
    description: [...new Set(paragraphs)].join("\n"),
    note: "",
    sequence: 0,
    cancelled: false,
    series: null,
  }
}
