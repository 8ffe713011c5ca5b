import { recountLeadTimes } from "@/lib/events/store/lead-times"
import type { Tx } from "@/lib/platform/db"
import type { Opened } from "./open"

/**
 * Moves the deadlines of unfinished tasks with their meetings: what was due fourteen hours before one still is. Every change of a
 * meeting's time calls this, also an import and an undo.
 */
export async function keepDistance(tx: Tx, { event, meetings, takeEarlier }: Opened): Promise<void> {
  const earlier = new Map(takeEarlier().map((meeting) => [meeting.id, meeting]))
  // Calendars take a cancellation, and its end, only with a higher revision.
  const turned = meetings.flatMap(({ id, cancelled }) => (earlier.get(id)?.cancelled === !cancelled ? id : []))
  if (turned.length > 0)
    await tx.task.updateMany({
      where: { meetingId: { in: turned }, status: { not: "DONE" } },
      data: { revision: { increment: 1 } },
    })
  const shifts = meetings.flatMap(({ id, from }) => {
    const minutes = from === null ? 0 : from - (earlier.get(id)?.from ?? from)
    return minutes === 0 ? [] : { id, minutes }
  })
  if (shifts.length === 0) return
  await tx.$executeRaw`
    UPDATE "Task" SET "dueAt" = "dueAt" + shift.minutes * interval '1 minute', revision = revision + 1
    FROM unnest(${shifts.map(({ id }) => id)}::text[], ${shifts.map(({ minutes }) => minutes)}::int[]) AS shift(id, minutes)
    WHERE "Task"."meetingId" = shift.id AND "Task".status <> 'DONE' AND "dueAt" IS NOT NULL AND "leadDays" IS NULL`
  await recountLeadTimes(tx, event)
}
