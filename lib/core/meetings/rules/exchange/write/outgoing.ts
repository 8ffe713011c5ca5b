import { fromMinutes } from "@/lib/kernel/interval"
import { officeLocale } from "@/lib/kernel/office-profile"
import { offsetOf } from "@/lib/kernel/zone-offset"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import type { Billing } from "../../session-people"

/** A plan to be exported, in any format. Minutes since the epoch. */
export type Outgoing = {
  title: string
  zone: Zone
  /** ISO days, both included. */
  startsOn: string
  endsOn: string
  /** "3" for a published version; a draft is marked as such. */
  version: string
  meetings: readonly OutgoingMeeting[]
}

export type OutgoingMeeting = {
  /** The id with which it was imported, else our own. An import recognises the meeting by it. */
  id: string
  code: string
  parentCode: string
  title: string
  kind: string
  /** Null: a heading, or not scheduled yet. Only spreadsheets contain these. */
  from: number | null
  to: number | null
  /** "云溪宾馆·第一会议室"; "" = none. */
  room: string
  /** The rooms that it takes besides. */
  otherRooms: readonly string[]
  track: string
  description: string
  /** Speakers, moderators and chairs by role, for formats that have no field for them. */
  billed: readonly { billing: Billing; names: readonly string[] }[]
  /** Chairs and speakers. Programmes contain nobody else. */
  speakers: readonly { id: string; name: string }[]
  scopeText: string
  chairText: string
  note: string
  dress: string
  cancelled: boolean
}

export type TimedMeeting = OutgoingMeeting & { from: number; to: number }

/** The meetings a programme contains: scheduled, not cancelled, by time. */
const timedMeetings = ({ meetings }: Outgoing): TimedMeeting[] =>
  meetings
    .filter((meeting): meeting is TimedMeeting => meeting.from !== null && meeting.to !== null && !meeting.cancelled)
    .sort((a, b) => a.from - b.from || a.to - b.to || (a.id < b.id ? -1 : 1))

/** A frab event has one room. A session in several names them all in its subtitle. */
export const subtitleOf = ({ room, otherRooms }: OutgoingMeeting): string =>
  otherRooms.length > 0 ? [room, ...otherRooms].join(" + ") : ""

const pad = (n: number): string => String(n).padStart(2, "0")

/** "2027-01-12T08:30:00+08:00" */
export function stampWithOffset(minutes: number, zone: Zone): string {
  const instant = fromMinutes(minutes)
  const offset = Math.round(offsetOf(instant.getTime(), zone) / 60_000)
  const hours = Math.floor(Math.abs(offset) / 60)
  const rest = Math.abs(offset) % 60
  return `${dayOf(instant, zone)}T${timeOf(instant, zone)}:00${offset < 0 ? "-" : "+"}${pad(hours)}:${pad(rest)}`
}

/** "01:30" */
export const lengthText = (minutes: number): string => `${pad(Math.floor(minutes / 60))}:${pad(minutes % 60)}`

/** One day of a programme, with its rooms in the order of their first meeting. */
export type OutgoingDay = {
  iso: string
  from: number
  to: number
  rooms: Map<string, { number: number; meeting: TimedMeeting }[]>
}

/** The days of the event and all other days with meetings. Meetings are numbered by time. */
export function outgoingDays(
  plan: Outgoing,
  dayBounds: (others: readonly string[]) => readonly { iso: string; from: number; to: number }[],
): OutgoingDay[] {
  const meetings = timedMeetings(plan)
  const dayFor = ({ from }: TimedMeeting): string => dayOf(fromMinutes(from), plan.zone)
  const days = dayBounds(meetings.map(dayFor)).map((day): OutgoingDay => ({ ...day, rooms: new Map() }))
  for (const [index, meeting] of meetings.entries()) {
    const day = days.find(({ iso }) => iso === dayFor(meeting))
    if (!day) continue
    const row = { number: index + 1, meeting }
    day.rooms.set(meeting.room, [...(day.rooms.get(meeting.room) ?? []), row])
  }
  return days
}

/** The acronym of a programme: "huiwu_20270112". */
export const acronymOf = ({ startsOn }: Outgoing): string => `huiwu_${startsOn.replace(/\D/g, "")}`

/** Events are held in the organisation's language. frab takes it without a region: "zh". */
export const programmeLanguage = (): string => new Intl.Locale(officeLocale()).language

/** True for a UUID, which programmes require. Meetings imported with another id use our own instead. */
export const isUuid = (text: string): boolean => /^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$/.test(text)

/** Numbers the people of a plan. A person has the same number throughout a file. */
export function personNumbers(plan: Outgoing): Map<string, number> {
  const numbers = new Map<string, number>()
  for (const { speakers } of timedMeetings(plan))
    for (const { id } of speakers) if (!numbers.has(id)) numbers.set(id, numbers.size + 1)
  return numbers
}
