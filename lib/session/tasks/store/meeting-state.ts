import { writeAudit } from "@/lib/core/audit/store"
import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import { closedOf } from "@/lib/core/events/queries/closed"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { markReopened } from "./marks"
import { finishTasksIn } from "./work"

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

/** Closing a meeting ends its key tasks and the tasks that late changes raised for it. Reopening it brings them back. */
export const onStateChange: MeetingStateAnswers["onStateChange"] = async ({
  tx,
  actor,
  event,
  meeting,
  before,
  after,
  now,
}) => {
  const { closedIds } = await closedOf(event.id, tx)
  const remaining = await tx.meeting.count({
    where: { eventId: event.id, id: { notIn: [meeting.id, ...closedIds] }, cancelledAt: null, endsAt: { gt: now } },
  })
  // A card task for several meetings belongs to the event, and ends with its last meeting.
  const spanning = remaining === 0 ? [{ meetingId: null, oneOff: true, area: "cards" }] : []
  const own = { meetingId: meeting.id, OR: [{ kind: { not: "OTHER" } }, { oneOff: true }] }
  const automatic = { eventId: event.id, stage: "before", OR: [own, ...spanning] }
  if (after.phase === "closed") {
    const open = await tx.task.findMany({ where: { ...automatic, status: { not: "DONE" } }, select: { id: true } })
    if (open.length > 0)
      await finishTasksIn(
        tx,
        THE_PROGRAM,
        event.id,
        open.map(({ id }) => id),
        now,
        "",
      )
  } else if (before.phase === "closed") {
    // A task that ended because its work was done has a result, and stays finished.
    const ended = await tx.task.findMany({
      where: { ...automatic, status: "DONE", doneBy: THE_PROGRAM.name, result: "" },
    })
    for (const { id, title, acceptedAt } of ended) {
      const status = acceptedAt ? "ACCEPTED" : "OPEN"
      await tx.task.update({ where: { id }, data: { status, doneAt: null, doneBy: "", revision: { increment: 1 } } })
      await markReopened(tx, id)
      const subject = { kind: "task", id, title }
      await writeAudit(tx, actor, { eventId: event.id, action: "task.reopen", subject, after: { status } })
    }
  }
  return accept(null)
}
