import { closedOf } from "@/lib/core/events/queries/closed"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { TaskState } from "../rules/announced"
import { type Occasion, publishedDeadlines, publishedOccasion } from "../rules/as-published"
import { keyOfOccasion } from "../rules/occasion"
import { hasLapsed, isCalledOff, movedTimes } from "../rules/task"
import { MARK_COLUMNS, taskMarks } from "../schema/marks"
import { loadCardLists } from "./card-list"
import { wordCardList } from "./card-news"
import { loadIdleTasks } from "./idle"
import { taskRecords } from "./tasks"

type Place = { venueName: string; name: string } | null
type Row = Pick<TaskState, "id" | "ownerName" | "helperNames"> &
  Omit<Occasion, "room"> & {
    marks: unknown
    oneOff: boolean
    place: Place
    doneForPlace: Place
    /** Whether a notice has gone out for the meeting, or for the plan. */
    hasNotice: boolean
    /** Whether the event has a published version that the draft has left behind. */
    isAhead: boolean
  }

const MARKS = Prisma.raw(MARK_COLUMNS.map((name) => `'${name}', task."${name}"`).join(", "))
const placeOf = (roomId: Prisma.Sql): Prisma.Sql => Prisma.sql`
  SELECT jsonb_build_object('venueName', venue.name, 'name', room.name)
  FROM "Room" room JOIN "Venue" venue ON venue.id = room."venueId" WHERE room.id = ${roomId}`

const loadRows = (tx: Tx, eventId: string, ids: readonly string[]): Promise<Row[]> => tx.$queryRaw`
  SELECT task.id, json_build_object(${MARKS}) AS marks, task."oneOff", coalesce(person.name, '') AS "ownerName",
    ARRAY(SELECT helper.name FROM "TaskHelper" JOIN "Participation" own ON own.id = "participationId"
      JOIN "Person" helper ON helper.id = own."personId" WHERE "taskId" = task.id ORDER BY own.id) AS "helperNames",
    m.id AS "meetingId", m.title, m."cancelledAt" IS NOT NULL AS cancelled, m."startsAt" AS start, m."roomId",
    e."startsOn" AS "firstDay",
    (${placeOf(Prisma.sql`m."roomId"`)}) AS place, (${placeOf(Prisma.sql`task."doneForRoomId"`)}) AS "doneForPlace",
    task.kind = 'NOTICE' AND EXISTS (
      SELECT FROM "Notice" WHERE "eventId" = e.id AND ("meetingId" = m.id OR "versionId" IS NOT NULL)) AS "hasNotice",
    coalesce((SELECT v."draftRevision" FROM "PlanVersion" v WHERE v."eventId" = ${eventId} AND v.status = 'PUBLISHED'
      ORDER BY v.number DESC LIMIT 1) <> e."draftRevision", false) AS "isAhead"
  FROM "Task" task JOIN "Event" e ON e.id = task."eventId"
    LEFT JOIN "Meeting" m ON m.id = coalesce(task."meetingId",
      (SELECT id FROM "Meeting" WHERE "eventId" = e.id AND e.kind = 'meeting' AND "cancelledAt" IS NULL LIMIT 1))
    LEFT JOIN "Participation" place ON place.id = task."ownerId" LEFT JOIN "Person" person ON person.id = place."personId"
  WHERE task.id = ANY(${ids})`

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
  const rows = await loadRows(
    tx,
    eventId,
    tasks.map(({ id }) => id),
  )
  const rowOf = new Map(rows.map((row) => [row.id, row]))
  const { closedIds } = await closedOf(eventId, tx)
  const plan = rows[0]?.isAhead ? (await latestPublished(tx, eventId))?.snapshot : undefined
  const deadlines = plan && publishedDeadlines(tasks, await leadContextOf(plan.event, tx), plan)
  const cardLists = await loadCardLists(
    eventId,
    tasks.filter(({ id }) => rowOf.get(id)?.oneOff),
    tx,
  )
  for (const task of tasks) {
    const row = rowOf.get(task.id)
    const cards = cardLists.get(task.id)
    if (!row) continue
    const drafted = { ...row, room: row.place ? roomTitle(row.place) : "" }
    const occasion = plan ? publishedOccasion(drafted, plan) : drafted
    const { cancelled, room, start: meetingStart } = occasion
    // A task of the office has no event or meeting to say what it is for.
    const purpose = eventId === OFFICE_ID ? task.standard : occasion.title
    states.set(task.id, {
      ...task,
      ...movedTimes(task, deadlines?.get(task.id) ?? task.dueAt),
      ...(cards && wordCardList(cards)),
      marks: taskMarks.parse(row.marks),
      doneForRoom: row.doneForPlace ? roomTitle(row.doneForPlace) : "",
      isNoticeOut: row.hasNotice && (plan?.meetings.some(({ id }) => id === row.meetingId) ?? true),
      ownerName: row.ownerName,
      helperNames: row.helperNames,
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

/** `loadTaskStates`, which also says whether a task `isIdle` at present. Callers check permissions. */
export async function loadTaskStatesAt(
  tx: Tx,
  eventId: string,
  now: Date,
  ids?: readonly string[],
): Promise<Map<string, TaskState>> {
  const states = await loadTaskStates(tx, eventId, ids)
  if (states.size === 0) return states
  const { moot, deferred } = await loadIdleTasks([eventId], now, tx)
  return new Map(Array.from(states, ([id, task]) => [id, { ...task, isIdle: moot.has(id) || deferred.has(id) }]))
}
