import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import { db } from "@/lib/platform/db"

const NAMED = 3

/** Unfinished tasks of the meeting, but for those that follow it. */
export const stillOpen: MeetingStateAnswers["stillOpen"] = async ({ event, meeting }) => {
  const tasks = await db().task.findMany({
    where: { eventId: event.id, meetingId: meeting.id, status: { not: "DONE" }, stage: { not: "after" } },
    select: { title: true },
    orderBy: [{ priority: "asc" }, { dueAt: "asc" }, { id: "asc" }],
  })
  if (tasks.length === 0) return []
  const titles = { list: tasks.slice(0, NAMED).map(({ title }) => title) }
  const values = { count: tasks.length, titles, more: Math.max(0, tasks.length - NAMED) }
  return [{ path: `/events/${event.id}/tasks`, sentence: { key: "stillOpen.tasks", values } }]
}
