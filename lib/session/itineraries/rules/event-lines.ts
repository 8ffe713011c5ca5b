import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { PlanSnapshot, SnapshotMeeting } from "../schema"

/** The data of one published version needed for calendars. */
export type CalendarVersion = { meetings: readonly SnapshotMeeting[]; rooms: PlanSnapshot["rooms"] }

/** One meeting of the event's calendar. ISO instants. */
export type EventLine = {
  meetingId: string
  title: string
  kind: string
  startsAt: string
  endsAt: string
  room: string
  floor: string
  address: string
  chairText: string
  note: string
  dress: string
  /** Cancelled or removed from the plan. Kept so that calendars delete it. */
  cancelled: boolean
  /** Calendar SEQUENCE: the number of published versions that changed this line since it first appeared. */
  sequence: number
}

function linesOf({ meetings, rooms }: CalendarVersion): Map<string, EventLine> {
  const lines = new Map<string, EventLine>()
  for (const meeting of meetings) {
    const { id, title, kind, startsAt, endsAt, chairText, note, dress, cancelled } = meeting
    if (startsAt === null || endsAt === null) continue
    const room = joinedRoom(meeting, rooms)
    lines.set(id, {
      meetingId: id,
      title,
      kind,
      startsAt,
      endsAt,
      chairText,
      note,
      dress,
      cancelled,
      sequence: 0,
      room: room ? roomTitle(room) : "",
      floor: room?.floor ?? "",
      address: room?.address ?? "",
    })
  }
  return lines
}

const same = (a: EventLine, b: EventLine): boolean =>
  JSON.stringify({ ...a, sequence: 0 }) === JSON.stringify({ ...b, sequence: 0 })

/**
 * The event's calendar after these published versions, oldest first: the latest lines, and earlier ones marked as
 * cancelled.
 */
export function eventLines(versions: readonly CalendarVersion[]): EventLine[] {
  let lines = new Map<string, EventLine>()
  for (const version of versions) {
    const next = linesOf(version)
    for (const [id, before] of lines) {
      const now = next.get(id)
      if (now) next.set(id, { ...now, sequence: before.sequence + (same(before, now) ? 0 : 1) })
      else next.set(id, before.cancelled ? before : { ...before, cancelled: true, sequence: before.sequence + 1 })
    }
    lines = next
  }
  return [...lines.values()].sort(
    (a, b) => (a.startsAt < b.startsAt ? -1 : a.startsAt > b.startsAt ? 1 : 0) || (a.meetingId < b.meetingId ? -1 : 1),
  )
}
