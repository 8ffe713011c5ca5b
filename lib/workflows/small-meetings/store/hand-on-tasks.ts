import { type GroupedPerson, groupedPeople } from "@/lib/core/people/queries/participants"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { changedTask } from "@/lib/session/tasks/rules/task"
import { resolveOwner } from "@/lib/session/tasks/store/owners"
import { openTasks, writeTasks } from "@/lib/session/tasks/store/write"
import { takeOff, takesPart } from "./write-people"

/** Gives the open tasks of those who have just been taken off a meeting to the chosen owner. `before`: its list before that. */
export async function handOnTasks(
  tx: Tx,
  actor: UserActor,
  eventId: string,
  before: readonly GroupedPerson[],
  chosenId: string,
  now: Date,
): Promise<Outcome<unknown>> {
  const formerIds = new Set(before.filter(takesPart).map(({ id }) => id))
  const leavers = (await groupedPeople(eventId, tx)).filter((row) => formerIds.has(row.id) && !takesPart(row))
  const leaverIds = leavers.map(({ id }) => id)
  const left = await tx.task.findMany({ where: { ownerId: { in: leaverIds }, status: { not: "DONE" } } })
  if (left.length === 0) return accept(null)
  const owner = await resolveOwner(tx, actor, eventId, chosenId)
  if (!owner.ok) return owner
  const open = await openTasks(tx, actor, eventId)
  if (!open.ok) return open
  const put = open.value.tasks
    .filter((task) => left.some(({ id }) => id === task.id))
    .map((task) => changedTask(task, { ownerId: owner.value }, now))
  const written = await writeTasks(open.value, actor, "task.assign", { put })
  // They had stayed as staff only for these tasks.
  const relieved = leavers.filter(({ id }) => left.some(({ ownerId }) => ownerId === id))
  return written.ok ? takeOff(tx, actor, eventId, relieved) : written
}
