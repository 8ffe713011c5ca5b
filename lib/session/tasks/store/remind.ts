import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { mayPlanTasks } from "../policy"
import { loadTaskStates } from "../queries/fact-source"
import { loadUnaddressedTaskIds } from "../queries/unaddressed"
import { withDueMarks } from "../rules/reminders"
import { announceTasks } from "./tell"

/** Days after an event for which its tasks are followed up. */
const FOLLOWED = 180

async function remindIn(tx: Tx, event: EventHead, now: Date, taskIds?: string[]): Promise<number> {
  const steps = [...(await loadTaskStates(tx, event.id, taskIds)).values()].flatMap((was) => {
    const is = withDueMarks(was, event, now)
    return is ? { was, is } : []
  })
  return announceTasks({ tx, actor: THE_PROGRAM, event, now }, steps)
}

/** Lists new owners without an address under 待通知 at once, so that the organiser can copy their message. Mails wait for the job. */
export async function listUnaddressedOwners(eventId: string, now: Date): Promise<void> {
  const taskIds = await loadUnaddressedTaskIds(eventId)
  if (taskIds.length > 0)
    await inEventAs(THE_PROGRAM, eventId, mayPlanTasks, async (tx, event) =>
      accept(await remindIn(tx, event, now, taskIds)),
    )
}

/** Puts one mail into the outbox for everybody who is to be told about tasks. Safe on several servers. Returns their number. */
export async function remindOfTasks(now: Date): Promise<number> {
  const where = {
    archivedAt: null,
    OR: [{ kind: "office" }, { endsOn: { gte: dayAfter(dayOf(now, "UTC"), -FOLLOWED) } }],
    tasks: { some: { status: { not: "DONE" as const }, ownerId: { not: null } } },
  }
  let mails = 0
  for (const { id } of await db().event.findMany({ where, select: { id: true } })) {
    const done = await inEventAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) =>
      accept(await remindIn(tx, event, now)),
    )
    if (done.ok) mails += done.value
  }
  return mails
}
