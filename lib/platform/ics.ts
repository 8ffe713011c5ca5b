import { ICalAlarmType, ICalCalendar, ICalCalendarMethod, ICalEventStatus, ICalEventTransparency } from "ical-generator"
import type { MailedInvitation } from "@/lib/kernel/invitation"
import { offsetOf } from "@/lib/kernel/zone-offset"
import type { Zone } from "@/lib/kernel/zoned"
import { defineZone } from "./ics-zone"

/** A calendar entry. `uid` never changes; every change raises `sequence` (RFC 5545 §3.8.7.4). */
export type IcsEntry = {
  uid: string
  sequence: number
  /** When this revision of the entry was made. */
  stamp: Date
  start: Date
  end: Date
  title: string
  place: string
  text: string
  kind: string
  /** A second category, after the kind. */
  track?: string
  cancelled: boolean
  /** A requested room that has not been approved yet. */
  tentative?: boolean
  /** It does not block the time, and has no alarm (TRANSP, RFC 5545 §3.8.2.7). */
  free?: boolean
  /** The page that says more. */
  url?: string
  /** Reminds this many minutes before the start. */
  alarmMinutes?: number
}

/** How often subscribers should reload (REFRESH-INTERVAL, RFC 7986): every hour. */
const REFRESH_SECONDS = 3600

/** Removes control characters that calendars cannot contain. */
const clean = (text: string): string => text.replace(/[\p{Cc}\ufffe\uffff]/gu, (sign) => (sign === "\n" ? sign : ""))

/** A TEXT value (RFC 5545 §3.3.11). The library escapes those of entries, but not the name of the calendar. */
const escaped = (text: string): string => text.replace(/[\\;,]/g, (sign) => `\\${sign}`).replace(/\n/g, "\\n")

const ALARM_AND_REST = /(\r\nBEGIN:VALARM\r\n.*?\r\nEND:VALARM)(?=\r\n)(.*?)(?=\r\nEND:VEVENT)/gs

/** Octets in a line, before the space that continues it (RFC 5545 §3.1). */
const LINE_OCTETS = 74

function foldLine(line: string): string {
  if (Buffer.byteLength(line) <= LINE_OCTETS) return line
  const bytes = Buffer.from(line)
  const parts: string[] = []
  for (let start = 0, end = 0; start < bytes.length; start = end) {
    end = start + LINE_OCTETS
    while (((bytes[end] ?? 0) & 0xc0) === 0x80) end--
    parts.push(bytes.toString("utf8", start, end))
  }
  return parts.join("\r\n ")
}

/**
 * The library writes some properties after the alarm, where they may not stand (RFC 5545 §3.6.1) and Outlook overlooks them.
 * Entries are folded here, because the last version for Node 20 makes an encoder for each character.
 */
function textOf(calendar: ICalCalendar): string {
  const entries = calendar.events().join("").split("\r\n").map(foldLine).join("\r\n")
  const frame = calendar.clear().toString()
  const at = frame.search(/(?<=\r\n)END:VCALENDAR$/)
  return frame.slice(0, at) + entries.replace(ALARM_AND_REST, "$2$1") + frame.slice(at)
}

/** Writes a calendar (RFC 5545, 7986) with a name and a refresh interval. Times are in UTC. `own`: its X- properties. */
export function writeIcs(
  name: string,
  entries: readonly IcsEntry[],
  own: Readonly<Record<string, string>> = {},
): string {
  const calendar = new ICalCalendar({
    prodId: { company: "huiwu", product: "huiwu" },
    name: escaped(clean(name)),
    ttl: REFRESH_SECONDS,
    x: { ...own },
  })
  for (const entry of entries) addEntry(calendar, entry)
  return textOf(calendar)
}

function addEntry(calendar: ICalCalendar, entry: IcsEntry) {
  const made = calendar.createEvent({
    id: entry.uid,
    sequence: entry.sequence,
    stamp: entry.stamp,
    start: entry.start,
    end: entry.end,
    summary: clean(entry.title),
    location: clean(entry.place) || null,
    description: clean(entry.text) || null,
    status: entry.cancelled
      ? ICalEventStatus.CANCELLED
      : entry.tentative
        ? ICalEventStatus.TENTATIVE
        : ICalEventStatus.CONFIRMED,
  })
  if (entry.url) made.url(entry.url)
  if (entry.free) made.transparency(ICalEventTransparency.TRANSPARENT)
  if (entry.alarmMinutes && !entry.cancelled && !entry.free)
    made.createAlarm({
      type: ICalAlarmType.display,
      trigger: entry.alarmMinutes * 60,
      description: clean(entry.title),
    })
  for (const name of [entry.kind, entry.track]) if (name) made.createCategory({ name: clean(name) })
  return made
}

const UTC_TIMES = /(?<=\r\n)DTSTART:\w+\r\nDTEND:\w+/g

/** A property with a wall time, which is given as if it were UTC. */
const localTime = (name: string, zone: Zone, wall: number): string =>
  `${name};TZID=${defineZone(zone).id}:${new Date(wall).toISOString().replace(/[-:]/g, "").slice(0, 15)}`

const withZone = (calendar: string, zone: Zone): string =>
  calendar.replace("\r\nBEGIN:VEVENT", `\r\n${defineZone(zone).text}$&`)

/** A calendar of one entry in the local time of a zone, with the zone's definition. It stays in UTC if that could be misread. */
function inLocalTime(calendar: string, { start, end, zone }: MailedInvitation): string {
  if (![start, end].every(defineZone(zone).isExactAt)) return calendar
  const local = (name: string, instant: number): string => localTime(name, zone, instant + offsetOf(instant, zone))
  const times = `${local("DTSTART", start)}\r\n${local("DTEND", end)}`
  return withZone(calendar.replace(UTC_TIMES, times), zone)
}

/** Makes the first entry of a calendar repeat in the local time of a zone, and the others its changed dates (RFC 5545 §3.8.4.4). */
function repeating(
  calendar: string,
  { start, end, zone }: MailedInvitation,
  series: NonNullable<MailedInvitation["series"]>,
): string {
  const local = (name: string, wall: string, later = 0): string => localTime(name, zone, Date.parse(`${wall}Z`) + later)
  const master = [
    local("DTSTART", series.startsLocal),
    local("DTEND", series.startsLocal, end + offsetOf(end, zone) - start - offsetOf(start, zone)),
    `RRULE:${series.rule}`,
    ...series.leftOut.map((wall) => local("EXDATE", wall)),
  ]
  let nth = -1
  const entries = calendar.replace(UTC_TIMES, (times) => {
    const changed = series.changed[nth++]
    return (changed ? [local("RECURRENCE-ID", changed.of), times] : master).join("\r\n")
  })
  return withZone(entries, zone)
}

/** One entry or series as an invitation, or as its cancellation (RFC 5546 §3.2.2, §3.2.5). */
export function writeInvitation(invitation: MailedInvitation) {
  const { organizer, attendee, asksReply = true, series, stamp, start, end, ...rest } = invitation
  const entry = { ...rest, kind: "", stamp: new Date(stamp), start: new Date(start), end: new Date(end) }
  const method = entry.cancelled ? ("CANCEL" as const) : ("REQUEST" as const)
  const calendar = new ICalCalendar({
    prodId: { company: "huiwu", product: "huiwu" },
    method: ICalCalendarMethod[method],
  })
  const party = ({ name, email }: typeof attendee) => ({ email, name: name.replace(/["\\\p{Cc}]/gu, "") || email })
  const changed = (series?.changed ?? []).map((date) => ({
    ...entry,
    ...date,
    start: new Date(date.start),
    end: new Date(date.end),
  }))
  for (const own of [entry, ...changed])
    addEntry(calendar, own)
      .organizer({ ...party(organizer), sentBy: organizer.sentBy })
      .createAttendee({ ...party(attendee), rsvp: asksReply && !entry.cancelled })
  const text = `${textOf(calendar)}\r\n`
  return { method, content: series ? repeating(text, invitation, series) : inLocalTime(text, invitation) }
}
