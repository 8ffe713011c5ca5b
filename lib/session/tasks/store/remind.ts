import type { Writing } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { mayPlanTasks } from "../policy"
import { loadTaskStatesAt } from "../queries/task-states"
import { loadEventsWithNewTasks, loadUnaddressedTaskIds } from "../queries/unaddressed"
import { isAnnounced, type TaskState } from "../rules/announced"
import { dueMessages, withReminders } from "../rules/reminders"
import { claimDailyReminder, forgetPastReminders } from "./daily-reminder"
import { announceTasks } from "./tell"

/** Days after an event for which its tasks are followed up. */
const FOLLOWED = 180

/** Milliseconds for which a new task waits, so that it can be corrected and an owner's tasks go into one message. */
export const NEW_TASK_WAIT = 3 * 60_000

/** Leaves out an owner's new tasks until the first of them has waited for `wait` milliseconds. */
function withoutWaiting(tasks: readonly TaskState[], now: Date, wait: number): TaskState[] {
  const hasWaited = ({ assignedAt }: TaskState): boolean =>
    !assignedAt || Math.abs(now.getTime() - Date.parse(assignedAt)) >= wait
  const fresh = new Set(tasks.filter((task) => !task.isOver && !task.calledOff && !isAnnounced(task)))
  const ownerIds = new Set([...fresh].filter(hasWaited).map(({ ownerId }) => ownerId))
  return tasks.filter((task) => !fresh.has(task) || ownerIds.has(task.ownerId))
}

/** `unaddressedIds`: only these tasks, whose owners have no address. */
async function remindIn(tx: Tx, event: EventHead, now: Date, wait: number, unaddressedIds?: string[]): Promise<number> {
  const tasks = [...(await loadTaskStatesAt(tx, event.id, now, unaddressedIds)).values()]
  const due = withoutWaiting(tasks, now, wait).flatMap((was) => {
    const messages = dueMessages(was, event, now, unaddressedIds !== undefined)
    return messages ? { was, ...messages } : []
  })
  const readerIds = due.flatMap(({ reminders }) => reminders.map(({ to }) => to))
  const allowed = await claimDailyReminder(tx, readerIds, event.zone, now)
  const steps = due
    .map((step) => ({ ...step, reminders: step.reminders.filter(({ to }) => allowed.has(to)) }))
    .filter(({ hasNews, reminders }) => hasNews || reminders.length > 0)
    .map(({ was, is, reminders }) => ({ was, is: withReminders(is, reminders, now) }))
  return announceTasks({ tx, actor: THE_PROGRAM, event, now }, steps)
}

/** Lists new owners without an address under 待通知 at once, so that the organiser can copy their message. Mails wait for the job. */
export async function listUnaddressedOwners({ tx, event, now }: Writing): Promise<void> {
  const taskIds = await loadUnaddressedTaskIds(event.id, tx)
  if (taskIds.length > 0) await remindIn(tx, event, now, 0, taskIds)
}

/** Puts one mail into the outbox for everybody who is to be told about tasks. Safe on several servers. Returns their number. */
export async function remindOfTasks(now: Date, wait = 0): Promise<number> {
  const where = {
    archivedAt: null,
    OR: [{ kind: "office" }, { endsOn: { gte: dayAfter(dayOf(now, "UTC"), -FOLLOWED) } }],
    tasks: { some: { status: { not: "DONE" as const }, ownerId: { not: null } } },
  }
  await forgetPastReminders(now)
  let mails = 0
  for (const { id } of await db().event.findMany({ where, select: { id: true }, orderBy: { startsOn: "asc" } })) {
    const done = await inEventAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) =>
      accept(await remindIn(tx, event, now, wait)),
    )
    if (done.ok) mails += done.value
  }
  return mails
}

/** Announces the new tasks whose wait is over. It is cheap while there are none, so it runs more often than the reminders. */
export async function announceNewTasks(now: Date): Promise<void> {
  for (const id of await loadEventsWithNewTasks(new Date(now.getTime() - NEW_TASK_WAIT)))
    await inEventAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) =>
      accept(await remindIn(tx, event, now, NEW_TASK_WAIT)),
    )
}
