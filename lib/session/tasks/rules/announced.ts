import type { Worded } from "@/lib/kernel/worded"
import type { TaskDto, TaskRecord } from "../schema"
import { NO_MARKS, type TaskMarks } from "../schema/marks"
import { isOverdue } from "./key-tasks"
import { keyOfOccasion, parseOccasion } from "./occasion"

/** A task as it is announced. `label`: its title and what it is for. */
export type TaskState = TaskRecord & {
  readonly label: string
  readonly ownerName: string
  readonly helperNames: readonly string[]
  readonly needsAccepting: boolean
  /** What it is for, as `keyOfOccasion` writes it. */
  readonly occasion: string
  readonly meetingTitle?: string
  readonly meetingStart: Date | null
  readonly room: string
  /** Whether its meeting is cancelled. */
  readonly cancelled?: boolean
  readonly calledOff: boolean
  readonly isOver: boolean
  /** True if it waits for nobody, as when its meeting has ended. Nobody is reminded of it. */
  readonly isIdle?: boolean
  /** True if the task is to send the notice of a meeting, and that has gone out. */
  readonly isNoticeOut: boolean
  /** Whether a move of its meeting matters even after the task is finished. */
  readonly followsMeeting: boolean
  /** Of an unfinished task to move name cards. It changes with the moves. */
  readonly cardsKey?: string
  /** What the first message of such a task, and one of a change, say of its cards. */
  readonly cardWords?: Readonly<Record<"first" | "update", Worded>>
  /** True if none of its card moves is published, so nobody hears of it yet. */
  readonly awaitsVersion?: boolean
  readonly marks: TaskMarks
  /** The name of the room `doneForRoomId`. */
  readonly doneForRoom: string
}

/** A task with the published start and room of its meeting. */
export type PublishedTask = TaskDto & Pick<TaskState, "meetingStart" | "room">

/** Whether the owner may count on having this task. */
export const isAnnounced = ({ ownerId, status, marks }: TaskState): boolean =>
  ownerId !== null && (status === "ACCEPTED" || marks.sentAt !== null)

/** The marks of a task that `was` otherwise. A task that is given anew is sent anew, and a new leading official hears of its lapses. */
export function marksAfter(was: TaskState, is: TaskState): TaskMarks {
  if (was.ownerId !== is.ownerId) return NO_MARKS
  // Nobody hears of the new deadline of a task that is over, unless it is reopened.
  const isGivenAnew = was.assignedAt !== is.assignedAt || (is.isOver && was.dueAt !== is.dueAt)
  return {
    ...is.marks,
    ...(isGivenAnew && { sentAt: null, dueSoonRemindedAt: null, unacceptedRemindedAt: null, overdueRemindedAt: null }),
    ...((isGivenAnew || was.leaderId !== is.leaderId) && { unacceptedEscalatedAt: null, overdueEscalatedAt: null }),
    ...(was.meetingId !== is.meetingId && { doneForStart: null, doneForRoomId: null }),
  }
}

/** The task once it has been sent as it stands. A deadline that `was` another has its own reminders, unless it has passed already. */
export function asSent(task: TaskState, now: Date, was: TaskState = task): TaskState {
  if (!task.ownerId) return task
  const hasNewTime = was.dueAt !== task.dueAt && !isOverdue(task, now)
  const marks = {
    ...task.marks,
    ...(hasNewTime && { dueSoonRemindedAt: null, overdueRemindedAt: null, overdueEscalatedAt: null }),
    sentAt: task.marks.sentAt ?? now.toISOString(),
  }
  return { ...task, marks }
}

/** The marks of a task that is finished for its meeting as it now stands. */
export const finishedMarks = ({ marks, meetingStart, occasion }: TaskState): TaskMarks => ({
  ...marks,
  doneForStart: meetingStart?.toISOString() ?? null,
  doneForRoomId: parseOccasion(occasion).roomId,
  formerRoomId: null,
  formerDoneAt: null,
  movedAfterFinishAt: null,
})

/** The occasion for which a finished task's work stands. "" if that had no time and no room. */
export function finishedOccasion({ occasion, marks: { doneForStart, doneForRoomId: roomId } }: TaskState): string {
  const start = doneForStart ? new Date(doneForStart) : null
  return start || roomId ? keyOfOccasion({ ...parseOccasion(occasion), start, roomId, firstDay: null }) : ""
}
