import type { z } from "zod"
import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, minutesOrNull, overlaps, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { taskRecords } from "@/lib/session/tasks/queries/tasks"
import { changedTask } from "@/lib/session/tasks/rules/task"
import { openTasks, writeTasks } from "@/lib/session/tasks/store/write"
import { hasHolder } from "../rules/conflicts"
import { readHours } from "../rules/hours"
import type { endAwayInput, helperAwayInput } from "../schema"
import { type Counted, recordsAbout } from "./helpers"
import { writeHolders } from "./holders"
import { planRota, planRotaIn } from "./write"

/** Gives the tasks that somebody would have to do while away to their backups, or to nobody. It is a step of the tasks' own history. */
async function releaseTasks({ tx, actor, event, now }: Writing, id: string, away: Interval): Promise<Outcome<unknown>> {
  const minute = toMinutes(now)
  const put = (await taskRecords(event.id, tx))
    .filter(({ status, ownerId, helperIds }) => status !== "DONE" && (ownerId === id || helperIds.includes(id)))
    .filter(({ startsAt, dueAt }) => {
      const due = Math.max(minutesOrNull(dueAt) ?? minute, minute)
      return away.from <= due && (minutesOrNull(startsAt) ?? due) <= away.to
    })
    .map((task) => {
      const helperIds = task.helperIds.filter((helperId) => helperId !== id)
      return changedTask(task, { ownerId: task.ownerId === id ? task.backupId : task.ownerId, helperIds }, now)
    })
  if (put.length === 0) return accept(null)
  const open = await openTasks(tx, actor, event.id)
  return open.ok ? writeTasks(open.value, actor, "task.hand_over", { put, isUrgent: true }) : open
}

/** Records that somebody is ill or cannot come, and takes them off their shifts and tasks in that time. `count`: those shifts. */
export const markAway = (
  actor: Actor,
  { eventId, participationId, ...times }: z.output<typeof helperAwayInput>,
  now: Date,
): Counted =>
  inEventAs(actor, eventId, mayPlanTasks, async (tx, event) => {
    const writing = { tx, actor, event, now }
    const [record] = await recordsAbout(writing, "shift.away", [participationId])
    if (!record) return refuse({ code: "no_such_person" })
    const hours = readHours(times, event.zone)
    if (!hours.ok) return hours
    const released = await releaseTasks(writing, participationId, hours.value)
    if (!released.ok) return released
    return planRotaIn(writing, async ({ shifts }) => {
      const span = { startsAt: fromMinutes(hours.value.from), endsAt: fromMinutes(hours.value.to) }
      const isKnown = (await tx.dutyLeave.count({ where: { participationId, ...span } })) > 0
      if (!isKnown) await tx.dutyLeave.create({ data: { participationId, ...span } })
      const own = shifts.filter(
        (shift) => shift.to > toMinutes(now) && hasHolder(shift, participationId) && overlaps(shift, hours.value),
      )
      await writeHolders(writing, "shift.unassign", { remove: own.map((shift) => ({ shift, participationId })) })
      const after = { startsAt: span.startsAt.toISOString(), endsAt: span.endsAt.toISOString() }
      await writeAudit(tx, actor, { ...record, after })
      return accept({ count: own.length })
    })
  })

/** Withdraws a time away. The shifts that were given up for it stay as they are. */
export const endAway = (actor: Actor, { eventId, awayId }: z.output<typeof endAwayInput>, now: Date): Counted =>
  planRota(actor, eventId, now, async (writing) => {
    const away = await writing.tx.dutyLeave.findFirst({ where: { id: awayId, participation: { eventId } } })
    if (!away) return refuse({ code: "no_such_person" })
    await writing.tx.dutyLeave.delete({ where: { id: awayId } })
    await writeAudits(writing.tx, actor, await recordsAbout(writing, "shift.end_away", [away.participationId]))
    return accept({ count: 0 })
  })
