import type { Writing } from "@/lib/core/contracts/change"
import type { DueReminder, EventReading, ReminderSource } from "@/lib/core/contracts/reminders"
import { inEventAs } from "@/lib/core/events/store/lock"
import { sendDue } from "@/lib/core/notices/store/send-due"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { mayPlanTasks } from "../policy"
import { loadTaskStatesAt } from "../queries/task-states"
import { loadEventsWithNewTasks, loadUnaddressedTaskIds } from "../queries/unaddressed"
import { isAnnounced, type TaskState } from "../rules/announced"
import { dueMessages, withReminders } from "../rules/reminders"
import { finishCardTasks, finishNoticeTasks } from "./auto-finish"
import { forgetPastReminders, loadUnreminded, markReminded } from "./daily-reminder"
import { taskMessages } from "./tell"
import { tellUntoldAtUpgrade } from "./untold-at-upgrade"

/** Days after an event for which its tasks are followed up. */
const FOLLOWED = 180

/** Milliseconds for which a new task waits, so that it can be corrected and an owner's tasks go into one message. */
const NEW_TASK_WAIT = 3 * 60_000

/** Leaves out an owner's new tasks until the first of them has waited for `wait` milliseconds. */
function withoutWaiting(tasks: readonly TaskState[], now: Date, wait: number): TaskState[] {
  const hasWaited = ({ assignedAt }: TaskState): boolean =>
    !assignedAt || Math.abs(now.getTime() - Date.parse(assignedAt)) >= wait
  const fresh = new Set(tasks.filter((task) => !task.isOver && !task.calledOff && !isAnnounced(task)))
  const ownerIds = new Set([...fresh].filter(hasWaited).map(({ ownerId }) => ownerId))
  return tasks.filter((task) => !fresh.has(task) || ownerIds.has(task.ownerId))
}

type Reading = Omit<Writing, "actor">

/** The new tasks and reminders that can go out now. They are worded again when they leave. `unaddressedIds`: only these tasks, whose owners have no address. */
export async function findDueTasks(
  { tx, event, now }: Reading,
  wait: number,
  unaddressedIds?: string[],
): Promise<DueReminder[]> {
  const tasks = [...(await loadTaskStatesAt(tx, event.id, now, unaddressedIds)).values()]
  const due = withoutWaiting(tasks, now, wait).flatMap((was) => {
    const messages = dueMessages(was, event, now, unaddressedIds !== undefined)
    return messages ? { was, ...messages } : []
  })
  const readerIds = due.flatMap(({ reminders }) => reminders.map(({ to }) => to))
  const allowed = await loadUnreminded(tx, readerIds, event.zone, now)
  const steps = due
    .map((step) => ({ ...step, reminders: step.reminders.filter(({ to }) => allowed.has(to)) }))
    .filter(({ isNew, reminders }) => isNew || reminders.length > 0)
    .map(({ was, is, reminders }) => ({ was, is: withReminders(is, reminders, now) }))
  if (steps.length === 0) return []
  const messages = taskMessages({ tx, actor: THE_PROGRAM, event, now }, steps)
  return [{ ...messages, mark: () => markReminded(tx, [...allowed], now).then(messages.mark) }]
}

async function announceDue(reading: Reading, wait: number, unaddressedIds?: string[]): Promise<void> {
  for (const due of await findDueTasks(reading, wait, unaddressedIds)) await sendDue(reading.tx, due, reading.now)
}

/** Lists new owners without an address under 待通知 at once, so that the organiser can copy their message. Mails wait for the job. */
export async function listUnaddressedOwners({ tx, event, now }: Writing): Promise<void> {
  const taskIds = await loadUnaddressedTaskIds(event.id, tx)
  if (taskIds.length > 0) await announceDue({ tx, event, now }, 0, taskIds)
}

export const reminders: ReminderSource = {
  everyMinutes: 5,
  prepare: (now) =>
    finishNoticeTasks(now)
      .then(() => finishCardTasks(now))
      .then(() => tellUntoldAtUpgrade(now))
      .then(() => forgetPastReminders(now)),
  events: (now: Date) => ({
    OR: [{ kind: "office" }, { endsOn: { gte: dayAfter(dayOf(now, "UTC"), -FOLLOWED) } }],
    tasks: { some: { status: { not: "DONE" as const }, ownerId: { not: null } } },
  }),
  due: (reading: EventReading) => findDueTasks(reading, NEW_TASK_WAIT),
}

/** Announces the new tasks whose wait is over. It is cheap while there are none, so it runs more often than the reminders. */
export async function announceNewTasks(now: Date): Promise<void> {
  for (const id of await loadEventsWithNewTasks(new Date(now.getTime() - NEW_TASK_WAIT)))
    await inEventAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) =>
      accept(await announceDue({ tx, event, now }, NEW_TASK_WAIT)),
    )
}
