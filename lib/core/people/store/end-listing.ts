import { removeRows } from "@/lib/core/undo-steps/store/remove-rows"
import type { Tx } from "@/lib/platform/db"
import { pastMeetings } from "../queries/listing"

/** Takes people off the list from now on. They lose their coming seats and roles, their notices and their open requests. */
export async function endListing(tx: Tx, eventId: string, ids: readonly string[], now: Date): Promise<void> {
  if (ids.length === 0) return
  await tx.participation.updateMany({ where: { id: { in: [...ids] }, listedUntil: null }, data: { listedUntil: now } })
  const participationId = { in: [...ids] }
  const meetingId = { notIn: (await pastMeetings(tx, eventId, now)).map(({ id }) => id) }
  const select = { id: true } as const
  const lost = {
    SeatAssignment: await tx.seatAssignment.findMany({ where: { participationId, plan: { meetingId } }, select }),
    MeetingScope: await tx.meetingScope.findMany({ where: { participationId, meetingId }, select }),
    NoticeRecipient: await tx.noticeRecipient.findMany({ where: { participationId }, select }),
    Presence: await tx.presence.findMany({ where: { participationId, decision: "PENDING", endedAt: null }, select }),
  }
  for (const [table, rows] of Object.entries(lost))
    await removeRows(
      tx,
      table,
      rows.map(({ id }) => id),
    )
}
