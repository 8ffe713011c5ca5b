import { z } from "zod"
import type { PersonLine, PersonLines } from "@/lib/core/contracts/person-lines"
import { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { inMinutes } from "@/lib/platform/sql-minutes"
import { loadTaskStates } from "./task-states"

const storedTask = z.object({
  id: z.string(),
  title: z.string(),
  confirmed: z.boolean(),
  given: z.number(),
  start: z.number().nullable(),
  due: z.number().nullable(),
  calledOff: z.boolean(),
  isPriority: z.boolean(),
  freed: z.boolean(),
  /** The event's days, unless the task does not belong among its sessions. */
  days: z.tuple([z.number(), z.number()]).nullable(),
  /** The published version, if the draft has left it behind. */
  version: z.number().nullable(),
})
type StoredTask = z.output<typeof storedTask>
type TaskRow = StoredTask & { readonly urgent: boolean }

/** Minutes before and after its deadline in which an urgent task stands above all else. */
const PRESSING = 60
/** More tasks than these are only on the person's sheet. */
const LISTED = 20

/** The person's unfinished tasks, as the draft has them. `freed`: it waited for the end of a meeting that is closed. */
export const rows: PersonLines["rows"] = () => Prisma.sql`
  SELECT task.id, task.title, task.status = 'ACCEPTED' AS confirmed,
    coalesce(round(extract(epoch FROM task."assignedAt") * 1000), 0) AS given,
    ${inMinutes(Prisma.sql`task."dueAt"`)} AS due, ${inMinutes(Prisma.sql`task."startsAt"`)} AS start,
    meeting."cancelledAt" IS NOT NULL AS "calledOff", task.priority = 1 AS "isPriority",
    coalesce(task.stage = 'after' AND state.phase = 'closed', false) AS freed,
    CASE WHEN e.kind <> 'meeting' OR task.kind = 'OTHER' THEN ARRAY[
      ${inMinutes(Prisma.sql`e."startsOn"::timestamp AT TIME ZONE e.zone`)},
      ${inMinutes(Prisma.sql`(e."endsOn"::date + 1)::timestamp AT TIME ZONE e.zone`)}] END AS days,
    (SELECT CASE WHEN "draftRevision" <> e."draftRevision" THEN number END FROM "PlanVersion"
      WHERE "eventId" = e.id AND status = 'PUBLISHED' ORDER BY number DESC LIMIT 1) AS version
  FROM "Task" task LEFT JOIN "Meeting" meeting ON meeting.id = task."meetingId"
  LEFT JOIN "MeetingState" state ON state."meetingId" = task."meetingId"
  WHERE task."ownerId" = place.id AND task.status <> 'DONE' AND (task.stage = 'after' OR state.phase IS DISTINCT FROM 'closed')
  ORDER BY task.position, task.id`

/** The tasks with the deadlines and cancellations that are published. */
async function asPublished(tasks: StoredTask[], eventId: string): Promise<StoredTask[]> {
  if (tasks.every(({ version }) => version === null)) return tasks
  const ids = tasks.map(({ id }) => id)
  const states = await loadTaskStates(db(), eventId, ids)
  const minutes = (at: string | null): number | null => (at ? toMinutes(new Date(at)) : null)
  return tasks.map((task) => {
    const state = states.get(task.id)
    return state
      ? { ...task, start: minutes(state.startsAt), due: minutes(state.dueAt), calledOff: state.calledOff }
      : task
  })
}

function toDoLine({ title, start, due, urgent, freed }: TaskRow, count: number, now: number): PersonLine {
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

/** An urgent task that is due about now comes first, then one that is `freed`, then the earliest. */
function mostPressingFirst(a: TaskRow, b: TaskRow): number {
  const begin = ({ start, due }: TaskRow): number => start ?? due ?? Number.MAX_SAFE_INTEGER
  return Number(b.urgent) - Number(a.urgent) || Number(b.freed) - Number(a.freed) || begin(a) - begin(b)
}

/** The most pressing task is something to do. Those that fall on the event's days also stand among its sessions. */
export const lines: PersonLines["lines"] = async (found, { eventId, now }) => {
  const all = (await asPublished(z.array(storedTask).parse(found), eventId))
    .filter(({ calledOff }) => !calledOff)
    .map((task) => ({ ...task, urgent: task.isPriority && task.due !== null && Math.abs(task.due - now) <= PRESSING }))
    .sort(mostPressingFirst)
  const inSchedule = all
    .slice(0, LISTED)
    .filter(({ due, days }) => due && days && due > now && due >= days[0] && due < days[1])
  return [
    ...all.slice(0, 1).map((task) => toDoLine(task, all.length, now)),
    ...inSchedule.map((task) => scheduleLine(task, now)),
  ]
}
