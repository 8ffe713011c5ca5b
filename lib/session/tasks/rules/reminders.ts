import { z } from "zod"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import type { EventHead } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, instantOf, midnightOf } from "@/lib/kernel/zoned"
import type { Difference } from "@/lib/session/itineraries/rules/arrangements"
import type { TaskRecord } from "../schema"
import { chase, escalated, type Reminder, type ToldAt } from "./chase"
import { isOverdue } from "./key-tasks"
import { compareOccasions } from "./occasion"
import { isUnaccepted, taskAssembly } from "./task"

type Alert = Reminder<"dueSoon" | "unaccepted" | "overdue">
type TaskEvent = Pick<EventHead, "kind" | "startsOn" | "zone" | "settings">

/** A task as it is announced. `label`: its title and what it is for. `marks`: those of what has been announced so far. */
export type TaskState = TaskRecord & {
  readonly label: string
  readonly ownerName: string
  /** What it is for: the meeting's id, start and room id, or "event" and the first day, separated by spaces. */
  readonly occasion: string
  readonly meetingTitle?: string
  readonly meetingStart: Date | null
  readonly room: string
  /** Whether its meeting is cancelled. */
  readonly cancelled?: boolean
  readonly calledOff: boolean
  readonly isOver: boolean
  /** Whether a move of its meeting matters even after the task is finished. */
  readonly followsMeeting: boolean
  readonly marks: ToldAt
}

/** What is due sooner (milliseconds) is told even in the quiet hours. */
const PRESSING = 2 * 3_600_000

/** The mark that says that the owner knows of the task and its present deadline. */
const deadlineMark = ({ ownerId, assignedAt, dueAt }: Pick<TaskRecord, "ownerId" | "assignedAt" | "dueAt">): string =>
  `due ${ownerId} ${assignedAt} ${dueAt}`

/** Stands in the place of the deadline of a task that is called off. */
const OFF = "off"
const presentDeadline = ({ calledOff, dueAt }: TaskState): string => (calledOff ? OFF : `${dueAt}`)

/** The deadline that was last announced to the owner, as its mark has it. "": the task was never announced. */
function announcedDeadline(task: TaskState): string {
  const prefix = deadlineMark({ ...task, dueAt: "" })
  const [last] = Object.entries(task.marks)
    .filter(([mark]) => mark.startsWith(prefix))
    .sort((a, b) => b[1] - a[1])
  return last?.[0].slice(prefix.length) ?? ""
}

const occasionPrefix = ({ ownerId }: TaskState): string => `for ${ownerId} `

/** The occasion that was last announced to the owner. "": none is recorded. */
export function announcedOccasion(task: TaskState): string {
  const prefix = occasionPrefix(task)
  return (
    Object.keys(task.marks)
      .find((mark) => mark.startsWith(prefix))
      ?.slice(prefix.length) ?? ""
  )
}

const helperMark = (id: string): string => `with ${id}`

export const announcedHelpers = ({ helperIds, marks }: TaskState): string[] =>
  helperIds.filter((id) => helperMark(id) in marks)

/** Helpers have nothing to do until the task has an owner. */
const isDoneBy = ({ ownerId, helperIds }: TaskState, id: string): boolean =>
  ownerId === id || (ownerId !== null && helperIds.includes(id))

/** The mark of a task that a move out of this room has reopened. Its value is the time at which the task had been finished. */
export const redoMark = ({ ownerId }: TaskState, roomId: string): string => `redo ${ownerId} ${roomId}`

/** The mark of a task whose meeting has moved since it was finished. */
export const movedMark = ({ ownerId }: TaskState): string => `moved ${ownerId} `

/** The marks of a task that is finished for its meeting as it now stands. */
export const withFinishMark = (task: TaskState, now: Date): ToldAt => ({
  ...Object.fromEntries(Object.entries(task.marks).filter(([mark]) => !/^(for|redo|moved) /.test(mark))),
  [occasionPrefix(task) + task.occasion]: now.getTime(),
})

/** Whether the task's deadline, occasion and helpers are those that were last announced. */
export const isUpToDate = (task: TaskState): boolean =>
  announcedDeadline(task) === presentDeadline(task) &&
  announcedOccasion(task) === task.occasion &&
  announcedHelpers(task).length === task.helperIds.length

/** Whether the owner may count on having this task. */
export const isAnnounced = (task: TaskState): boolean => task.status === "ACCEPTED" || announcedDeadline(task) !== ""

/** The marks once the task as it stands has been announced. Those of former owners and deadlines go. */
export function withDeadlineMark(task: TaskState, now: Date): ToldAt {
  if (!task.ownerId) return {}
  const alerts = Object.entries(task.marks).filter(
    ([mark]) => !/^(due|for) /.test(mark) && mark.includes(` ${task.ownerId} `),
  )
  return {
    ...Object.fromEntries(alerts),
    ...Object.fromEntries(task.helperIds.map((id) => [helperMark(id), now.getTime()])),
    [deadlineMark({ ...task, dueAt: presentDeadline(task) })]: now.getTime(),
    [occasionPrefix(task) + task.occasion]: now.getTime(),
  }
}

/** What is true now and worth a reminder to the owner, the most pressing last. */
function alertsOf(task: TaskState, event: TaskEvent, now: Date): { notes: Alert[]; lapses: Alert[] } {
  const { ownerId: to, dueAt, assignedAt } = task
  const notes: Alert[] = []
  const lapses: Alert[] = []
  if (!to || task.calledOff) return { notes, lapses }
  const { zone } = event
  const given = `${to} ${assignedAt}`
  if (dueAt && new Date(dueAt) >= now && dayOf(new Date(dueAt), zone) <= dayAfter(dayOf(now, zone), 1))
    notes.push({ to, why: "dueSoon", mark: `soon ${given} ${dueAt}` })
  if (isUnaccepted(task, midnightOf(now, zone), taskAssembly(event)))
    lapses.push({ to, why: "unaccepted", mark: `unaccepted ${given}` })
  if (isOverdue(task, now)) lapses.push({ to, why: "overdue", mark: `overdue ${given} ${dueAt}` })
  return { notes, lapses }
}

/** The task with the marks of what is to be announced now, or null if nothing is. The owner hears before the leading official does. */
export function withDueMarks(task: TaskState, event: TaskEvent, now: Date): TaskState | null {
  const left = task.dueAt ? Date.parse(task.dueAt) - now.getTime() : Number.POSITIVE_INFINITY
  const isQuiet = quietMinutesLeft(event.settings.limits, event.zone, now) > 0 && Math.abs(left) > PRESSING
  if (!task.ownerId || task.isOver || isQuiet || (task.calledOff && !isAnnounced(task))) return null
  const alerts = chase({ ...alertsOf(task, event, now), superior: task.leaderId }, task.marks, now)
  if (alerts.length === 0 && isUpToDate(task)) return null
  const marks = Object.fromEntries(alerts.map(({ mark }) => [mark, now.getTime()]))
  return { ...task, marks: { ...withDeadlineMark(task, now), ...marks } }
}

/** What is stored as heard of a task. `deadline`: "" for somebody who does not count on having it. Only add to it, with defaults. */
const heardValues = z.object({
  task: z.string().default(""),
  deadline: z.string().default(""),
  occasion: z.string().default(""),
  role: z.string().default("owner"),
  marks: z.object({ list: z.array(z.string()) }).default({ list: [] }),
})

/** What had been announced to somebody of a task, before it became `next`. An owner who has accepted it always hears of its end. */
export function heardOfTask(task: TaskState, next: TaskState | undefined, readerId: string): Arrangement {
  const ends = next?.ownerId !== readerId || next.calledOff
  const known = announcedDeadline(task) || (ends && isAnnounced(task) ? `${task.dueAt}` : "")
  const values = {
    task: task.label,
    deadline: task.ownerId === readerId || announcedHelpers(task).includes(readerId) ? known : "",
    role: task.ownerId === readerId ? "owner" : "helper",
    occasion: announcedOccasion(task),
    marks: { list: Object.keys(task.marks) },
  }
  return { key: task.id, at: 0, sentence: { key: "mail.task", values } }
}

const storedHeard = z.object({ sentence: z.object({ values: heardValues }) })

/** True if another deadline was announced to the owner before. `heard`: the stored results of `heardOfTask`. */
export function hasNewDeadline(task: TaskState, heard: readonly unknown[]): boolean {
  const earlier = heard.map((value) => storedHeard.safeParse(value).data?.sentence.values.deadline ?? "")
  return [...earlier, announcedDeadline(task)].some((deadline) => !["", OFF, `${task.dueAt}`].includes(deadline))
}

type HeardTask = z.output<typeof heardValues>

/** Somebody may have finished a task whose first message is still waiting, and so have heard of no occasion. */
function changeSinceFinish({ occasion }: HeardTask, own: TaskState | undefined, { zone }: TaskEvent): string[] {
  if (!own?.followsMeeting) return []
  const hasMoved = occasion === "" ? movedMark(own) in own.marks : compareOccasions(occasion, own.occasion, zone)
  return hasMoved ? ["meetingMoved", "finished"] : []
}

function changeSince(
  { deadline, occasion, role, marks }: HeardTask,
  own: TaskState | undefined,
  isOwner: boolean,
): string[] {
  const countsOnIt = deadline !== "" && deadline !== OFF
  if (!own || own.calledOff) return countsOnIt ? [own ? "calledOff" : "lost"] : []
  if (Object.keys(own.marks).some((mark) => mark.startsWith(redoMark(own, "")) && !marks.list.includes(mark)))
    return ["redo"]
  if (deadline === OFF) return ["restored"]
  if (!countsOnIt || isOwner !== (role === "owner")) return [isOwner ? "given" : "helping"]
  const reasons = deadline === presentDeadline(own) ? [] : ["moved"]
  const hasMoved = occasion !== own.occasion && occasion.split(" ")[0] === own.occasion.split(" ")[0]
  return hasMoved ? [occasion.startsWith("event ") ? "eventMoved" : "meetingMoved", ...reasons] : reasons
}

/**
 * The line, if any, for a reader who `was` told this of a task: how it has changed for them, and the reminders that have been raised
 * since and are still true. Without `task` it has been deleted.
 */
export function taskNews(
  task: TaskState | undefined,
  readerId: string,
  was: Arrangement | undefined,
  event: TaskEvent,
  now: Date,
): Difference[] {
  const key = task?.id ?? was?.key
  const isFinished = task?.status === "DONE"
  if (!key || (task?.isOver && !isFinished)) return []
  const heard = heardValues.parse(was?.sentence.values ?? {})
  const isOwner = task?.ownerId === readerId
  const { notes = [], lapses = [] } = (task && alertsOf(task, event, now)) ?? {}
  const upwards = task?.leaderId === readerId ? lapses.map((lapse) => escalated(lapse, readerId)) : []
  const alerts = (isOwner ? [...notes, ...lapses] : upwards).filter(
    ({ mark }) => task?.marks[mark] !== undefined && !heard.marks.list.includes(mark),
  )
  const own = task && isDoneBy(task, readerId) ? task : undefined
  const reasons = isFinished
    ? changeSinceFinish(heard, own, event)
    : [...changeSince(heard, own, isOwner), ...alerts.map(({ why }) => why)]
  if (reasons.length === 0) return []
  const firstDay = reasons[0] === "eventMoved" ? instantOf(event.startsOn, "12:00", event.zone) : null
  const isLost = reasons[0] === "lost" || reasons[0] === "calledOff"
  const due = task?.dueAt && !isLost && !isFinished ? toMinutes(new Date(task.dueAt)) : null
  const values = {
    reasons: reasons.length,
    first: { word: `remind.${reasons[0]}` },
    last: { word: `remind.${reasons.at(-1)}` },
    task: task?.label ?? heard.task,
    start: task?.meetingStart ? { dayAndTime: toMinutes(task.meetingStart) } : "none",
    room: task?.room || "none",
    firstDay: firstDay ? { day: toMinutes(firstDay) } : "none",
    due: due === null ? "none" : { dayAndTime: due },
    owner: task && !isOwner && !isLost ? task.ownerName : "none",
  }
  return [
    {
      key,
      at: due ?? toMinutes(now),
      was,
      isUnlisted: reasons.some((why) => ["meetingMoved", "eventMoved", "redo"].includes(why)) || (own && !isOwner),
      news: isLost ? "lost" : "changed",
      sentence: { key: "mail.task", values },
    },
  ]
}
