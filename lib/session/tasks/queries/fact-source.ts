import { closedOf } from "@/lib/core/events/queries/closed"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Tx } from "@/lib/platform/db"
import type { FactSource } from "@/lib/session/itineraries/queries/arrangements"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Occasion, publishedDeadlines, publishedOccasion } from "../rules/as-published"
import { type TaskState, taskNews } from "../rules/reminders"
import { hasLapsed, isCalledOff } from "../rules/task"
import { taskRecords } from "./tasks"

type Row = Pick<TaskState, "id" | "marks" | "ownerName"> &
  Omit<Occasion, "room"> & {
    oneOff: boolean
    place: { venueName: string; name: string } | null
    /** Whether the event has a published version that the draft has left behind. */
    isAhead: boolean
  }

const keyOfOccasion = ({ meetingId, start, roomId, firstDay }: Occasion): string =>
  meetingId === null
    ? `event ${firstDay}`
    : [meetingId, start && Math.round(start.getTime() / 1000), roomId].filter((part) => part !== null).join(" ")

/**
 * These tasks of an event, or all, by id and soonest first, as their owners may hear of them: with the published title, time and
 * room of their meetings. Callers check permissions.
 */
export async function loadTaskStates(
  tx: Tx,
  eventId: string,
  ids?: readonly string[],
): Promise<Map<string, TaskState>> {
  const states = new Map<string, TaskState>()
  const tasks = await taskRecords(eventId, tx, ids)
  if (tasks.length === 0) return states
  const rows = await tx.$queryRaw<Row[]>`
    SELECT task.id, task.told AS marks, task."oneOff", coalesce(person.name, '') AS "ownerName",
      m.id AS "meetingId", m.title, m."cancelledAt" IS NOT NULL AS cancelled, m."startsAt" AS start, m."roomId", e."startsOn" AS "firstDay",
      (SELECT jsonb_build_object('venueName', venue.name, 'name', room.name)
        FROM "Room" room JOIN "Venue" venue ON venue.id = room."venueId" WHERE room.id = m."roomId") AS place,
      coalesce((SELECT v."draftRevision" FROM "PlanVersion" v WHERE v."eventId" = ${eventId} AND v.status = 'PUBLISHED'
        ORDER BY v.number DESC LIMIT 1) <> e."draftRevision", false) AS "isAhead"
    FROM "Task" task JOIN "Event" e ON e.id = task."eventId"
      LEFT JOIN "Meeting" m ON m.id = coalesce(task."meetingId",
        (SELECT id FROM "Meeting" WHERE "eventId" = e.id AND e.kind = 'meeting' AND "cancelledAt" IS NULL LIMIT 1))
      LEFT JOIN "Participation" place ON place.id = task."ownerId" LEFT JOIN "Person" person ON person.id = place."personId"
    WHERE task.id = ANY(${tasks.map(({ id }) => id)})`
  const rowOf = new Map(rows.map((row) => [row.id, row]))
  const { closedIds } = await closedOf(eventId, tx)
  const plan = rows[0]?.isAhead ? (await latestPublished(tx, eventId))?.snapshot : undefined
  const deadlines = plan && publishedDeadlines(tasks, await leadContextOf(plan.event, tx), plan)
  for (const task of tasks) {
    const row = rowOf.get(task.id)
    if (!row) continue
    const drafted = { ...row, room: row.place ? roomTitle(row.place) : "" }
    const occasion = plan ? publishedOccasion(drafted, plan) : drafted
    const { cancelled, room, start: meetingStart } = occasion
    // A task of the office has no event or meeting to say what it is for.
    const purpose = eventId === OFFICE_ID ? task.standard : occasion.title
    states.set(task.id, {
      ...task,
      dueAt: deadlines?.get(task.id) ?? task.dueAt,
      marks: row.marks,
      ownerName: row.ownerName,
      label: purpose && !task.title.includes(purpose) ? `${task.title} · ${purpose}` : task.title,
      occasion: keyOfOccasion(occasion),
      meetingTitle: occasion.title ?? "",
      meetingStart,
      room,
      cancelled,
      isOver: task.status === "DONE" || hasLapsed(task, closedIds),
      followsMeeting: task.kind !== "NOTICE" && !row.oneOff && !cancelled && !closedIds.includes(task.meetingId ?? ""),
      calledOff: isCalledOff(task, occasion),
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
