import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import type { EventHead } from "@/lib/core/events/schema"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, midnightOf, type Zone } from "@/lib/kernel/zoned"
import { asSent, isAnnounced, type TaskState } from "./announced"
import { isTimeToEscalate } from "./chase"
import { isOverdue } from "./key-tasks"
import { isUnaccepted } from "./task"

type Lapse = "unaccepted" | "overdue"
/** `column` holds the time at which it went out. */
export type TaskReminder = {
  readonly to: string
  readonly why: "dueSoon" | Lapse
  readonly column: `${"dueSoon" | Lapse}RemindedAt` | `${Lapse}EscalatedAt`
}

/** What is due sooner (milliseconds) is told even in the quiet hours. */
const PRESSING = 2 * 3_600_000

/** What is true now and worth a reminder, the most pressing last. The owner hears of a lapse before the leading official does. */
export function remindersOf(task: TaskState, zone: Zone, now: Date): TaskReminder[] {
  const { ownerId, leaderId, marks } = task
  if (!ownerId || task.isOver || task.calledOff || task.isNoticeOut || task.isIdle) return []
  const begin = new Date(task.startsAt ?? task.dueAt ?? Number.NaN)
  const isSoon = begin >= now && dayOf(begin, zone) <= dayAfter(dayOf(now, zone), 1)
  const holds = { unaccepted: isUnaccepted(task, midnightOf(now, zone)), overdue: isOverdue(task, now) }
  const lapses = (["unaccepted", "overdue"] as const).filter((why) => holds[why])
  const own = [...(isSoon ? (["dueSoon"] as const) : []), ...lapses].map(
    (why): TaskReminder => ({ to: ownerId, why, column: `${why}RemindedAt` }),
  )
  if (!leaderId || leaderId === ownerId) return own
  const upwards = lapses
    .filter((why) => isTimeToEscalate(Date.parse(marks[`${why}RemindedAt`] ?? ""), now))
    .map((why): TaskReminder => ({ to: leaderId, why, column: `${why}EscalatedAt` }))
  return [...own, ...upwards]
}

/** What can go out now. `is`: the task once it is sent, if it `isNew`. */
type DueMessages = { readonly is: TaskState; readonly isNew: boolean; readonly reminders: readonly TaskReminder[] }

/** Null while nothing may be sent about the task. `isByHand`: its owner has no address, so quiet hours hold back only reminders. */
export function dueMessages(
  task: TaskState,
  { settings, zone }: Pick<EventHead, "zone" | "settings">,
  now: Date,
  isByHand: boolean,
): DueMessages | null {
  const isPressing = [task.startsAt, task.dueAt].some(
    (at) => at && Math.abs(Date.parse(at) - now.getTime()) <= PRESSING,
  )
  const isQuiet = quietMinutesLeft(settings.limits, zone, now) > 0 && !isPressing
  if (
    !task.ownerId ||
    task.isOver ||
    task.awaitsVersion ||
    (isQuiet && !isByHand) ||
    (task.calledOff && !isAnnounced(task))
  )
    return null
  const is = asSent(task, now)
  const reminders = (isQuiet ? [] : remindersOf(is, zone, now)).filter(({ column }) => is.marks[column] === null)
  return { is, isNew: task.marks.sentAt === null, reminders }
}

export const withReminders = (task: TaskState, reminders: readonly TaskReminder[], now: Date): TaskState => ({
  ...task,
  marks: { ...task.marks, ...Object.fromEntries(reminders.map(({ column }) => [column, now.toISOString()])) },
})
