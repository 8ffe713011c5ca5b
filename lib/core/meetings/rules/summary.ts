import { fingerprint } from "@/lib/kernel/fingerprint"
import { fromMinutes } from "@/lib/kernel/interval"
import { hasJoinDetails, pickJoinDetails, type SomeJoinDetails } from "@/lib/kernel/joining/details"
import { clauses, enumerated } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayOf, stampOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import type { MeetingPlan, WaitsFor } from "../schema"

/** "2027-01-14 16:00–17:30". The end includes its day when it is a different one. "" without a time. */
export function timeWords(from: number | null, to: number | null, zone: Zone): string {
  if (from === null || to === null) return ""
  const start = fromMinutes(from)
  const end = fromMinutes(to)
  return `${stampOf(start, zone)}–${dayOf(start, zone) === dayOf(end, zone) ? timeOf(end, zone) : stampOf(end, zone)}`
}

/** "预备会议 +2d +30′": the meeting to wait for, with the days and minutes in between. */
export const waitWords = (title: string, { days, minutes }: WaitsFor): string =>
  [title, days > 0 ? `+${days}d` : "", minutes > 0 ? `+${minutes}′` : ""].filter(Boolean).join(" ")

/** Auditors read the log without being invited, so it gets only the link's host, and a mark that changes with the details. */
export function maskJoinDetails(meeting: SomeJoinDetails): string {
  const details = pickJoinDetails(meeting)
  if (!hasJoinDetails(details)) return ""
  const host = details.joinUrl && `${new URL(details.joinUrl).host}/`
  return `${host}… (${fingerprint(JSON.stringify(details)).slice(0, 6)})`
}

export type MeetingSummary = {
  code: string
  title: string
  kind: string
  time: string
  room: string
  joinUrl: string
  parent: string
  scope: string
  chair: string
  layout: string
  description: string
  track: string
  freeSeating: boolean
  opensEvent: boolean
  note: string
  dress: string
  cancelled: boolean
  /** Planned length while the meeting has no time. */
  minutes: number | null
  equipment: string
  allowedDays: string
  /** "预备会议；主席团第一次会议" */
  waitsFor: string
  pinned: boolean
}

/** A meeting as plain text by field, for the audit log. */
export function summaryOf(
  meeting: Omit<MeetingPlan, "scopes" | "agenda">,
  zone: Zone,
  names: { room: string; parent: string; waitsFor?: readonly string[] },
): MeetingSummary {
  const { code, title, kind, scopeText: scope, chairText: chair, layout, note, dress, cancelled } = meeting
  return {
    code,
    title,
    kind,
    time: timeWords(meeting.from, meeting.to, zone),
    room: names.room,
    joinUrl: maskJoinDetails(meeting),
    parent: names.parent,
    scope,
    chair,
    layout,
    description: meeting.description ?? "",
    track: meeting.track ?? "",
    freeSeating: meeting.freeSeating ?? false,
    opensEvent: meeting.opensEvent ?? false,
    note,
    dress,
    cancelled,
    minutes: meeting.minutes ?? null,
    equipment: enumerated(meeting.equipment ?? []),
    allowedDays: enumerated(meeting.allowedDays ?? []),
    waitsFor: clauses(names.waitsFor ?? [], officeLocale()),
    pinned: meeting.pinned ?? false,
  }
}

/** The differing fields of two summaries, as old and new values for the audit log. */
export function summaryChanges(
  before: MeetingSummary,
  after: MeetingSummary,
): { before: Partial<MeetingSummary>; after: Partial<MeetingSummary> } {
  const fields = (Object.keys(after) as (keyof MeetingSummary)[]).filter((field) => before[field] !== after[field])
  const pick = (from: MeetingSummary): Partial<MeetingSummary> =>
    Object.fromEntries(fields.map((field) => [field, from[field]]))
  return { before: pick(before), after: pick(after) }
}
