import { openDeadlinesOf } from "@/lib/core/events/queries/deadlines"
import { type MeetingTimes, stageAtMeeting } from "@/lib/core/events/rules/lead-time"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { recountLeadTimes } from "@/lib/core/events/store/lead-times"
import type { Tx } from "@/lib/platform/db"
import type { OpenedMeetings } from "./open"

/** Stored data and event files may hold tasks of a small meeting that name only its event. */
async function adoptTasks(tx: Tx, eventId: string, meeting: MeetingTimes): Promise<void> {
  for (const task of (await openDeadlinesOf(eventId, tx)).filter(({ meetingId }) => meetingId === null))
    await tx.task.update({
      where: { id: task.id },
      data: { meetingId: meeting.id, stage: stageAtMeeting(task, meeting) },
    })
}

/**
 * Moves the relative deadlines of unfinished tasks with their meetings. A typed date stays. Every change of a
 * meeting's time calls this, also an import and an undo.
 */
export async function keepDistance(tx: Tx, { event, meetings, takeEarlier }: OpenedMeetings): Promise<void> {
  const earlier = new Map(takeEarlier().map((meeting) => [meeting.id, meeting]))
  const only = isSmallMeeting(event) && meetings[0] && earlier.get(meetings[0].id)
  if (only) await adoptTasks(tx, event.id, only)
  // Calendars take a cancellation, and its end, only with a higher revision.
  const turned = meetings.flatMap(({ id, cancelled }) => (earlier.get(id)?.cancelled === !cancelled ? id : []))
  if (turned.length > 0)
    await tx.task.updateMany({
      where: { meetingId: { in: turned }, status: { not: "DONE" } },
      data: { revision: { increment: 1 } },
    })
  const retimed = meetings.some(({ id, from, to }) => earlier.get(id)?.from !== from || earlier.get(id)?.to !== to)
  if (retimed || turned.length > 0 || meetings.length !== earlier.size)
    await recountLeadTimes(tx, event, { earlier: [...earlier.values()], now: meetings })
}
