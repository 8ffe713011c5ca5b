import type { Zone } from "@/lib/kernel/zoned"
import { isZone } from "../local-time"
import {
  type Fault,
  MAX_MEETINGS,
  type ProgrammeFormat,
  type ProgrammeMeeting,
  type ProgrammeNote,
  type ReaderResult,
  type ReportFault,
  shorten,
} from "../programme"
import { type FrabEvent, type FrabHead, frabMeeting } from "./event"

/** Checks events of either form and collects them into a programme. */
export function readEvents(
  format: ProgrammeFormat,
  head: FrabHead,
  events: readonly FrabEvent[],
  { zone, tell, faults }: { zone: Zone; tell: ReportFault; faults: readonly Fault[] },
): ReaderResult {
  let assumed = { line: 0, count: 0 }
  const context = {
    zone,
    tell,
    assumed: (line: number) => {
      assumed = { line: assumed.line || line, count: assumed.count + 1 }
    },
  }
  const notes: ProgrammeNote[] = []
  const seen = new Map<string, ProgrammeMeeting>()
  const meetings: ProgrammeMeeting[] = []
  for (const event of events) {
    const meeting = frabMeeting(event, head, context)
    if (!meeting) continue
    // Ids that several events share do not tell them apart: all are kept, the later ones under ids of their own.
    const keys = [event.id && `id:${event.id}`, event.guid && `guid:${event.guid.toLowerCase()}`].filter(Boolean)
    const known = keys.map((key) => seen.get(key)).find((earlier) => earlier !== undefined)
    for (const key of keys) if (!seen.has(key)) seen.set(key, meeting)
    if (!known) {
      meetings.push(meeting)
      continue
    }
    notes.push({ code: "id_shared", line: meeting.line, title: shorten(meeting.title), other: known.line })
    const taken = meetings.filter(({ id }) => id === meeting.id || id.startsWith(`${meeting.id}~`)).length
    meetings.push(taken === 0 ? meeting : { ...meeting, id: `${meeting.id}~${taken + 1}` })
  }
  if (meetings.length > MAX_MEETINGS) tell(1, "too_many_meetings", { most: MAX_MEETINGS })
  if (events.length === 0) tell(1, "empty")
  if (assumed.count > 0) notes.unshift({ code: "zone_assumed", ...assumed, zone })
  const named = head.zoneName !== "" && isZone(head.zoneName) ? head.zoneName : null
  return { programme: { format, title: head.title.trim(), zone: named, meetings, notes }, faults }
}
