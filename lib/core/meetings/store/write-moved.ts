import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { checkSlot } from "../rules/meeting-time"
import { otherRoomsOf, withMainRoom } from "../rules/rooms"
import { summaryChanges } from "../rules/summary"
import type { MeetingPlan, MeetingRefusal } from "../schema"
import { rewriteHolds } from "./holds"
import { expectCurrent, type OpenedMeetings } from "./open"
import { asDate } from "./write"

/** The new place of a meeting, and the revision the user saw. */
export type Standing = {
  meetingId: string
  revision: number
  from: number | null
  to: number | null
  roomId: string | null
}

/** The meetings at their new places. Refuses outdated revisions, invalid times and unknown rooms. */
export async function checkStandings(
  opened: OpenedMeetings,
  asked: readonly Standing[],
): Promise<Outcome<MeetingPlan[], MeetingRefusal>> {
  const moved: MeetingPlan[] = []
  for (const { meetingId, revision, from, to, roomId } of asked) {
    const found = await expectCurrent(opened, meetingId, revision)
    if (!found.ok) return found
    const slot = checkSlot(from, to)
    if (!slot.ok) return slot
    if ((await opened.roomName(roomId)) === null) return refuse({ code: "no_such_room" })
    moved.push({ ...withMainRoom(found.value, roomId), from, to })
  }
  return accept(moved)
}

/**
 * Writes moved meetings with their audit rows. Rooms are checked after all meetings have moved, so that they can swap
 * places. Refuses `room_taken`, or with `contested` marks the holds as contested, as an import does.
 */
export async function writeMoved(
  tx: Tx,
  actor: Actor,
  opened: OpenedMeetings,
  moved: readonly MeetingPlan[],
  contested = false,
): Promise<Outcome<null, MeetingRefusal>> {
  const records: AuditRecord[] = []
  const written: MeetingPlan[] = []
  for (const meeting of moved) {
    const before = opened.find(meeting.id)
    if (!before) continue
    const { from, to, roomId } = meeting
    // Without a time it keeps its length as planned minutes.
    const length = from === null && before.from !== null && before.to !== null ? before.to - before.from : null
    await tx.meeting.update({
      where: { id: meeting.id },
      data: {
        startsAt: asDate(from),
        endsAt: asDate(to),
        roomId,
        otherRoomIds: otherRoomsOf(meeting),
        revision: { increment: 1 },
        ...(length === null ? {} : { minutes: length }),
      },
    })
    written.push({ ...meeting, revision: before.revision + 1, minutes: length ?? meeting.minutes })
    records.push({
      eventId: opened.event.id,
      action: "meeting.move",
      subject: { kind: "meeting", id: meeting.id, title: meeting.title },
      ...summaryChanges(await opened.summary(before), await opened.summary(meeting)),
    })
  }
  await writeAudits(tx, actor, records)
  opened.wrote(written)
  return rewriteHolds(tx, opened, new Set(contested ? [] : moved.map((meeting) => meeting.id)))
}
