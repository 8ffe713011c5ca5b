import { closedOf } from "@/lib/core/events/queries/closed"
import { Prisma } from "@/lib/generated/prisma/client"
import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { taskNews } from "../rules/news"
import { ownTaskLines } from "../rules/own-lines"
import { loadTaskStates, loadTaskStatesAt } from "./task-states"

/** Each owner's unfinished tasks, with the published times of their meetings. */
export const schedulePart: SchedulePart = {
  noun: "tasks",
  stamp: () => Prisma.sql`
    SELECT concat_ws(' ', xmin, e."startsOn", e."endsOn", (SELECT "cancelledAt" FROM "Meeting" WHERE id = "meetingId"))
    FROM "Task" WHERE "ownerId" = place.id AND status <> 'DONE'`,
  async read({ tx, event, now, only = [] }) {
    const where = { ownerId: { in: [...only] }, status: { not: "DONE" as const } }
    const ids = (await tx.task.findMany({ where, select: { id: true } })).map(({ id }) => id)
    const tasks = [...(await loadTaskStates(tx, event.id, ids)).values()]
    const waitsForMeeting = tasks.some(({ stage }) => stage === "after")
    const closedIds = waitsForMeeting ? (await closedOf(event.id, tx)).closedIds : []
    const ownedBy = (id: string): typeof tasks => tasks.filter(({ ownerId }) => ownerId === id)
    return new Map(only.map((id) => [id, ownTaskLines(ownedBy(id), event, closedIds, now)]))
  },
  /** A task's line says why it is sent: handed over or called off, reopened by a move, or a reminder. No two values show that. */
  async compare({ tx, event, now }, heard) {
    const ids = [...heard.values()].flatMap((values) => [...values.keys()])
    const tasks = await loadTaskStatesAt(tx, event.id, now, ids)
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
