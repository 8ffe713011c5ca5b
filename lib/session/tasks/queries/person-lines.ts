import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { inMinutes } from "@/lib/platform/sql-minutes"

const tasks = z.array(
  z.object({
    id: z.string(),
    title: z.string(),
    confirmed: z.boolean(),
    given: z.number(),
    inSchedule: z.boolean(),
    start: z.number().nullable(),
    due: z.number().nullable(),
    urgent: z.boolean(),
    freed: z.boolean(),
    count: z.number(),
  }),
)

/** Minutes before and after its deadline in which an urgent task stands above all else. */
const PRESSING = 60
/** More tasks than these are only on the person's sheet. */
const LISTED = 20

/**
 * The person's tasks, the most pressing first: an urgent one that is due about now, then one that waited for the end of a meeting that is
 * closed (`freed`), then the earliest. In a published event it has the deadline that was announced, because the
 * stored one follows the draft.
 */
export const rows: PersonLines["rows"] = (now) => Prisma.sql`
  SELECT task.id, task.title, task.status = 'ACCEPTED' AS confirmed,
    coalesce(round(extract(epoch FROM task."assignedAt") * 1000), 0) AS given,
    coalesce(to_char(deadline.at AT TIME ZONE e.zone, 'YYYY-MM-DD') BETWEEN e."startsOn" AND e."endsOn"
      AND (e.kind <> 'meeting' OR task.kind = 'OTHER') AND deadline.at > ${now}, false) AS "inSchedule",
    ${inMinutes(Prisma.sql`deadline.at`)} AS due, ${inMinutes(Prisma.sql`deadline.start`)} AS start,
    count(*) OVER ()::int AS count,
    coalesce(task.priority = 1 AND abs(extract(epoch FROM deadline.at - ${now}::timestamptz)) <= ${PRESSING * 60}::int, false) AS urgent,
    coalesce(task.stage = 'after' AND state.phase = 'closed', false) AS freed
  FROM "Task" task LEFT JOIN "Meeting" meeting ON meeting.id = task."meetingId"
  LEFT JOIN "MeetingState" state ON state."meetingId" = task."meetingId"
  CROSS JOIN LATERAL (
    SELECT task."announcedToId" = place.id AND task."announcedAt" IS NOT NULL
      AND EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = task."eventId" AND status = 'PUBLISHED') AS counts) announced
  CROSS JOIN LATERAL (
    SELECT CASE WHEN announced.counts THEN coalesce(task."announcedDueAt", task."dueAt") ELSE task."dueAt" END AS at,
      CASE WHEN announced.counts THEN task."announcedStartsAt" ELSE task."startsAt" END AS start) deadline
  WHERE task."ownerId" = place.id AND task.status <> 'DONE'
    AND CASE WHEN announced.counts THEN NOT task."announcedCalledOff" ELSE meeting."cancelledAt" IS NULL END
    AND (task.stage = 'after' OR state.phase IS DISTINCT FROM 'closed')
  ORDER BY urgent DESC, freed DESC, coalesce(deadline.start, deadline.at), task.position, task.id LIMIT ${LISTED}`

type TaskRow = z.output<typeof tasks>[number]

function toDoLine({ title, start, due, urgent, freed, count }: TaskRow, now: number): PersonLine {
  const late = due !== null && due < now
  const why = late ? "late" : freed ? "freed" : "open"
  const span = start !== null && due !== null ? { from: start, to: due } : null
  const dated = span ? "span" : String(due !== null)
  const values = { title, why, more: count - 1, dated, due: span ?? { dayAndTime: due ?? now } }
  return {
    at: freed ? Math.min(now, due ?? now) : (start ?? due),
    section: "toDo",
    urgency: urgent ? "now" : late ? "late" : "planned",
    sentence: { key: "personLines.task", values },
    path: "/tasks",
  }
}

function scheduleLine({ id, title, start, due, confirmed, given }: TaskRow, now: number): PersonLine {
  const values = { title, hasStart: String(start !== null), due: { dayAndTime: due ?? now } }
  return {
    at: start ?? due,
    section: "day",
    urgency: "planned",
    sentence: { key: "personLines.inSchedule", values },
    brief: { key: "personLines.brief", values },
    path: `/tasks#work-${id}`,
    work: { kind: "task", id, isConfirmed: confirmed, seen: String(given) },
  }
}

/** The most pressing task is something to do. Those that fall on the event's days also stand among its sessions. */
export const lines: PersonLines["lines"] = (found, { now }) => {
  const all = tasks.parse(found)
  return [
    ...all.slice(0, 1).map((task) => toDoLine(task, now)),
    ...all.filter(({ inSchedule }) => inSchedule).map((task) => scheduleLine(task, now)),
  ]
}
