import { closedOf } from "@/lib/core/events/queries/closed"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { Tx } from "@/lib/platform/db"
import type { FactSource } from "@/lib/session/itineraries/queries/arrangements"
import type { ToldAt } from "../rules/chase"
import { type TaskState, taskNews } from "../rules/reminders"
import { hasLapsed, isCalledOff } from "../rules/task"
import { taskRecords } from "./tasks"

type Row = { id: string; marks: ToldAt; meeting: string | null; cancelled: boolean; ownerName: string }

/** These tasks of an event, or all, by id and soonest first. Callers check permissions. */
export async function loadTaskStates(
  tx: Tx,
  eventId: string,
  ids?: readonly string[],
): Promise<Map<string, TaskState>> {
  const states = new Map<string, TaskState>()
  const tasks = await taskRecords(eventId, tx, ids)
  if (tasks.length === 0) return states
  const rows = await tx.$queryRaw<Row[]>`
    SELECT task.id, task.told AS marks, m.title AS meeting, m."cancelledAt" IS NOT NULL AS cancelled, coalesce(person.name, '') AS "ownerName"
    FROM "Task" task LEFT JOIN "Meeting" m ON m.id = task."meetingId" LEFT JOIN "Participation" place ON place.id = task."ownerId"
    LEFT JOIN "Person" person ON person.id = place."personId" WHERE task.id = ANY(${tasks.map(({ id }) => id)})`
  const rowOf = new Map(rows.map((row) => [row.id, row]))
  const { closedIds } = await closedOf(eventId, tx)
  for (const task of tasks) {
    const row = rowOf.get(task.id)
    if (!row) continue
    // A task of the office has no event or meeting to say what it is for.
    const label = [task.title, eventId === OFFICE_ID ? task.standard : row.meeting].filter(Boolean).join(" · ")
    const isOver = task.status === "DONE" || hasLapsed(task, closedIds)
    states.set(task.id, { ...task, ...row, label, isOver, calledOff: isCalledOff(task, row) })
  }
  return states
}

export const factSource: FactSource = {
  noun: "tasks",
  async compare({ tx, event, now }, heard) {
    const ids = [...heard.values()].flatMap((values) => [...values.keys()])
    const tasks = await loadTaskStates(tx, event.id, ids)
    return new Map(
      Array.from(heard, ([id, values]) => [
        id,
        [...values]
          .flatMap(([key, was]) => taskNews(tasks.get(key), id, was ?? undefined, event, now))
          .sort((a, b) => a.at - b.at),
      ]),
    )
  },
}
