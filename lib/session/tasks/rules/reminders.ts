import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import type { EventHead } from "@/lib/core/events/schema"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, midnightOf } from "@/lib/kernel/zoned"
import type { TaskRecord } from "../schema"
import { chase, type Reminder, type ToldAt } from "./chase"
import { isOverdue } from "./key-tasks"
import { isUnaccepted, taskAssembly } from "./task"

export type TaskReminder = Reminder<"given" | "moved" | "calledOff" | "restored" | "dueSoon" | "unaccepted" | "overdue">

/** What is due sooner (milliseconds) is told even in the quiet hours. */
const PRESSING = 2 * 3_600_000

/** The mark that says that the owner knows of the task and its present deadline. */
export const deadlineMark = ({
  ownerId,
  assignedAt,
  dueAt,
}: Pick<TaskRecord, "ownerId" | "assignedAt" | "dueAt">): string => `due ${ownerId} ${assignedAt} ${dueAt}`

/**
 * Who is told what about a task now, the most pressing last. `toldAt`: the marks of earlier reminders, with their times in
 * milliseconds. The owner always hears before the leading official does. Of a task that is `calledOff` the owner hears only that,
 * if they knew of it.
 */
export function remindersFor(
  task: TaskRecord & { readonly calledOff: boolean },
  toldAt: ToldAt,
  { kind, zone, settings }: Pick<EventHead, "kind" | "zone" | "settings">,
  now: Date,
): TaskReminder[] {
  const { ownerId, leaderId, dueAt, assignedAt } = task
  const left = dueAt ? Date.parse(dueAt) - now.getTime() : Number.POSITIVE_INFINITY
  if (
    !ownerId ||
    task.status === "DONE" ||
    (quietMinutesLeft(settings.limits, zone, now) > 0 && Math.abs(left) > PRESSING)
  )
    return []
  const given = `${ownerId} ${assignedAt}`
  const toOwner = (why: TaskReminder["why"], mark: string): TaskReminder => ({ to: ownerId, why, mark })
  const [lastKnown] = Object.entries(toldAt)
    .filter(([mark]) => mark.startsWith(`due ${given}`))
    .sort((a, b) => b[1] - a[1])
  const off = `due ${given} off`
  const knownOff = lastKnown?.[0] === off
  if (task.calledOff) return !knownOff && (lastKnown || task.status === "ACCEPTED") ? [toOwner("calledOff", off)] : []
  const current = deadlineMark(task)
  const news =
    lastKnown?.[0] === current ? [] : [toOwner(knownOff ? "restored" : lastKnown ? "moved" : "given", current)]
  const soon = left >= 0 && dueAt !== null && dayOf(new Date(dueAt), zone) <= dayAfter(dayOf(now, zone), 1)
  const lapses = [
    ...(isUnaccepted(task, midnightOf(now, zone), taskAssembly({ kind, settings }))
      ? [toOwner("unaccepted", `unaccepted ${given}`)]
      : []),
    ...(isOverdue(task, now) ? [toOwner("overdue", `overdue ${given} ${dueAt}`)] : []),
  ]
  const notes = soon ? [toOwner("dueSoon", `soon ${given} ${dueAt}`)] : []
  return [...news, ...chase({ notes, lapses, superior: leaderId }, toldAt, now)]
}
