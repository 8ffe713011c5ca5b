import type { Worded } from "@/lib/kernel/worded"
import type { TaskDto, TaskRecord } from "../schema"
import { type Announcement, NOTHING_ANNOUNCED } from "../schema/announcement"
import { isOverdue } from "./key-tasks"
import { announcedOccasion, occasionColumns } from "./occasion"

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
  readonly announced: Announcement
  /** The name of the room that was announced. */
  readonly announcedRoom: string
  readonly announcedHelperIds: readonly string[]
}

/** A task with the published start and room of its meeting. */
export type PublishedTask = TaskDto & Pick<TaskState, "meetingStart" | "room">

/** The part of a stored announcement that applies to the task's present owner, assignment and leading official. */
export function presentAnnouncement(task: TaskRecord, stored: Announcement): Announcement {
  if (stored.announcedToId !== task.ownerId) return NOTHING_ANNOUNCED
  const isGivenAnew = stored.announcedAssignedAt !== task.assignedAt
  const isEscalated = !isGivenAnew && stored.escalatedToId === task.leaderId
  return {
    ...stored,
    ...(isGivenAnew && {
      announcedAt: null,
      dueSoonRemindedAt: null,
      unacceptedRemindedAt: null,
      overdueRemindedAt: null,
    }),
    ...(!isEscalated && { unacceptedEscalatedAt: null, overdueEscalatedAt: null }),
  }
}

/** Stands in the place of the deadline of a task that is called off. */
export const OFF = "off"
export const presentDeadline = ({ calledOff, dueAt }: TaskState): string => (calledOff ? OFF : `${dueAt}`)

/** The deadline that was last announced to the owner, as `presentDeadline` writes it. "": the task was never announced. */
export function announcedDeadline({ announced }: TaskState): string {
  if (!announced.announcedAt) return ""
  return announced.announcedCalledOff ? OFF : `${announced.announcedDueAt}`
}

/** Whether the task's times, occasion and helpers are those that were last announced. */
export const isUpToDate = (task: TaskState): boolean =>
  announcedDeadline(task) === presentDeadline(task) &&
  task.announced.announcedStartsAt === task.startsAt &&
  announcedOccasion(task.announced) === task.occasion &&
  task.announcedHelperIds.length === task.helperIds.length

/** Whether the owner may count on having this task. */
export const isAnnounced = (task: TaskState): boolean => task.status === "ACCEPTED" || announcedDeadline(task) !== ""

/** The task once it has been announced as it stands. A new deadline has its own reminders, unless it has passed already. */
export function asAnnounced(task: TaskState, now: Date): TaskState {
  if (!task.ownerId) return { ...task, announced: NOTHING_ANNOUNCED, announcedHelperIds: [] }
  const hasNewTime = task.announced.announcedDueAt !== task.dueAt && !isOverdue(task, now)
  const announced: Announcement = {
    ...task.announced,
    ...(hasNewTime && { dueSoonRemindedAt: null, overdueRemindedAt: null, overdueEscalatedAt: null }),
    ...occasionColumns(task.occasion),
    announcedToId: task.ownerId,
    announcedAssignedAt: task.assignedAt,
    announcedAt: now.toISOString(),
    announcedStartsAt: task.startsAt,
    announcedDueAt: task.dueAt,
    announcedCalledOff: task.calledOff,
    escalatedToId: task.leaderId,
  }
  return { ...task, announced, announcedHelperIds: task.helperIds }
}

/** The announcement of a task that is finished for its meeting as it now stands. */
export const finishedAnnouncement = (task: TaskState): Announcement => ({
  ...task.announced,
  ...occasionColumns(task.occasion),
  announcedToId: task.ownerId,
  formerRoomId: null,
  formerDoneAt: null,
  movedAfterFinishAt: null,
})
