import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { recountLeadTimes } from "@/lib/core/events/store/lead-times"
import { midnightOf } from "@/lib/kernel/zoned"
import { loadTaskStates } from "../queries/task-states"
import { asSent, finishedMarks, finishedOccasion, type TaskState } from "../rules/announced"
import { compareOccasions, parseOccasion } from "../rules/occasion"
import { NO_MARKS, type TaskMarks } from "../schema/marks"
import { markReopened } from "./marks"

/** The areas whose work stays behind in the room. */
const ROOM_AREAS: readonly TaskState["area"][] = ["cards", "equipment", "venue"]

/** Finishes a task as of `doneAt`, or reopens it with null. Its result and who finished it stay, in case the meeting moves back. */
async function writeStatus({ tx, actor, event }: Writing, task: TaskState, doneAt: Date | null): Promise<void> {
  const { id, title } = task
  const status = doneAt ? "DONE" : "OPEN"
  await tx.task.update({ where: { id }, data: { status, doneAt, revision: { increment: 1 } } })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: doneAt ? "task.finish" : "task.reopen",
    subject: { kind: "task", id, title },
    before: { status: task.status },
    after: { status },
  })
}

/** The task is given anew. If its deadline has passed or follows the start, it is due at the start. */
async function reopen(writing: Writing, task: TaskState, start: Date): Promise<void> {
  const { tx, event, now } = writing
  const { id } = task
  await writeStatus(writing, task, null)
  await markReopened(tx, id)
  await recountLeadTimes(tx, event, { only: new Set([id]) })
  const { dueAt } = await tx.task.update({
    where: { id },
    data: { assignedAt: now, acceptedAt: null, needsAccepting: true },
  })
  if (dueAt && (dueAt < now || dueAt > start))
    await tx.task.update({ where: { id }, data: { startsAt: null, dueAt: start, leadDays: null, leadMinutes: 0 } })
}

/** Returns the task's new marks, or null if no move concerns it. */
async function applyMove(writing: Writing, task: TaskState, start: Date): Promise<TaskMarks | null> {
  const { event, now } = writing
  const { roomId } = parseOccasion(task.occasion)
  const { formerRoomId, formerDoneAt } = task.marks
  if (task.status === "OPEN" && formerDoneAt && formerRoomId === roomId) {
    await writeStatus(writing, task, new Date(formerDoneAt))
    return finishedMarks(task)
  }
  const former = finishedOccasion(task)
  const move = task.status === "DONE" && compareOccasions(former, task.occasion, event.zone)
  if (!move) return null
  const leftRoomId = move === "room" && parseOccasion(former).roomId
  if (!leftRoomId || task.stage !== "before" || !ROOM_AREAS.includes(task.area))
    return { ...finishedMarks(task), movedAfterFinishAt: now.toISOString() }
  await reopen(writing, task, start)
  return { ...NO_MARKS, formerRoomId: leftRoomId, formerDoneAt: task.doneAt ?? now.toISOString() }
}

/**
 * Follows a coming meeting to another room or day. Work that set up the former room is reopened, and counts as finished again if the
 * meeting returns before anybody has taken it up. Returns the task as it is to be announced, or null if the move does not concern it.
 */
export async function followFinishedWork(writing: Writing, task: TaskState): Promise<TaskState | null> {
  const { tx, event, now } = writing
  const { id, meetingStart: start } = task
  if (!task.followsMeeting || !start || start < midnightOf(now, event.zone)) return null
  const marks = await applyMove(writing, task, start)
  if (!marks) return null
  const written = (await loadTaskStates(tx, event.id, [id])).get(id)
  return written ? asSent({ ...written, marks }, now) : null
}
