import { closedOf } from "@/lib/core/events/queries/closed"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Tx } from "@/lib/platform/db"
import type { FactSource } from "@/lib/session/itineraries/queries/arrangements"
import { type TaskState, taskNews } from "../rules/reminders"
import { hasLapsed, isCalledOff } from "../rules/task"
import { taskRecords } from "./tasks"

type Row = Pick<TaskState, "id" | "marks" | "ownerName" | "occasion" | "meetingStart"> & {
  meeting: string | null
  cancelled: boolean
  oneOff: boolean
  place: { venueName: string; name: string } | null
}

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
    SELECT task.id, task.told AS marks, task."oneOff", m.title AS meeting, m."cancelledAt" IS NOT NULL AS cancelled, coalesce(person.name, '') AS "ownerName",
      CASE WHEN m.id IS NULL THEN concat('event ', e."startsOn")
        ELSE concat_ws(' ', m.id, extract(epoch FROM m."startsAt")::bigint, m."roomId") END AS occasion,
      m."startsAt" AS "meetingStart",
      (SELECT jsonb_build_object('venueName', venue.name, 'name', room.name)
        FROM "Room" room JOIN "Venue" venue ON venue.id = room."venueId" WHERE room.id = m."roomId") AS place
    FROM "Task" task JOIN "Event" e ON e.id = task."eventId"
    LEFT JOIN "Meeting" m ON m.id = coalesce(task."meetingId",
      (SELECT id FROM "Meeting" WHERE "eventId" = e.id AND e.kind = 'meeting' AND "cancelledAt" IS NULL LIMIT 1))
    LEFT JOIN "Participation" place ON place.id = task."ownerId"
    LEFT JOIN "Person" person ON person.id = place."personId" WHERE task.id = ANY(${tasks.map(({ id }) => id)})`
  const rowOf = new Map(rows.map((row) => [row.id, row]))
  const { closedIds } = await closedOf(eventId, tx)
  for (const task of tasks) {
    const row = rowOf.get(task.id)
    if (!row) continue
    // A task of the office has no event or meeting to say what it is for.
    const purpose = eventId === OFFICE_ID ? task.standard : row.meeting
    const label = purpose && !task.title.includes(purpose) ? `${task.title} · ${purpose}` : task.title
    const isOver = task.status === "DONE" || hasLapsed(task, closedIds)
    states.set(task.id, {
      ...task,
      ...row,
      label,
      room: row.place ? roomTitle(row.place) : "",
      isOver,
      followsMeeting:
        task.kind !== "NOTICE" && !row.oneOff && !row.cancelled && !closedIds.includes(task.meetingId ?? ""),
      calledOff: isCalledOff(task, row),
    })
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
