import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import { eventFor, eventOrOfficeFor } from "@/lib/core/events/queries/access"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { traitsOf } from "@/lib/core/events/rules/assembly"
import { provisionalYearsOf } from "@/lib/core/events/rules/lead-time"
import { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId, THE_PROGRAM, type UserActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { clock } from "@/lib/platform/clock"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { mayReadTasks } from "../policy"
import { keyTaskGaps, type MeetingForTasks } from "../rules/key-tasks"
import { isCalledOff, peopleOfTask, workersOf, worksOn } from "../rules/task"
import type { AreaLeadRow, TaskDto, TaskRecord } from "../schema"
import { loadIdleTasks } from "./idle"
import { loadTaskAssembly, staffChoices } from "./staff"

const iso = (column: string) =>
  Prisma.raw(`to_char("${column}" AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') AS "${column}"`)

/** Selects the tasks that somebody still has to do: neither finished nor `isCalledOff`. */
export const STILL_TO_DO = {
  status: { not: "DONE" },
  meeting: { isNot: { cancelledAt: { not: null } } },
} satisfies Prisma.TaskWhereInput

type StoredTask = TaskRecord & { revision: number; doneBy: string; needsAccepting: boolean }

/** All tasks of an event, soonest first. Read as one JSON value, which the client takes less time for than for thousands of rows. Callers check permissions. */
export async function taskRecords(eventId: string, tx: Tx = db(), only?: readonly string[]): Promise<StoredTask[]> {
  const wanted = Prisma.sql`"eventId" = ${eventId} ${only ? Prisma.sql`AND id = ANY(${only})` : Prisma.empty}`
  const [row] = await tx.$queryRaw<{ tasks: string }[]>`
    ${PREPARED} SELECT coalesce(json_agg(task ORDER BY "dueAt", position, priority, id), '[]')::text AS tasks FROM (
      SELECT id, "meetingId", kind, title, standard, area, stage, proof, "ownerId", "backupId", "leaderId", "afterIds", "leadDays",
        "leadMinutes", priority, position, status, result, revision, "doneBy", "needsAccepting",
        ${Prisma.join(["startsAt", "dueAt", "assignedAt", "acceptedAt", "doneAt"].map(iso))},
        coalesce(helpers.ids, '{}') AS "helperIds"
      FROM "Task" LEFT JOIN (
        SELECT "taskId", array_agg("participationId" ORDER BY "participationId") AS ids
        FROM "TaskHelper" JOIN "Task" ON id = "taskId" WHERE ${wanted} GROUP BY 1) helpers ON "taskId" = id
      WHERE ${wanted}) task`
  return JSON.parse(row?.tasks ?? "[]") as StoredTask[]
}

/** The meetings to which a task can belong. Callers check permissions. */
export async function loadTaskMeetings(eventId: string): Promise<MeetingForTasks[]> {
  const rows = await db().meeting.findMany({
    where: { eventId },
    select: { id: true, title: true, kind: true, startsAt: true, cancelledAt: true },
    orderBy: [{ startsAt: { sort: "asc", nulls: "last" } }, { position: "asc" }],
  })
  return rows.map(({ cancelledAt, ...meeting }) => ({ ...meeting, cancelled: cancelledAt !== null }))
}

/** Who answers for which area. Callers check permissions. */
export const areaLeadsOf = async (eventId: string, tx: Tx = db()): Promise<AreaLeadRow[]> =>
  (await tx.areaLead.findMany({ where: { eventId }, omit: { eventId: true } })) as AreaLeadRow[]

/**
 * The tasks of an event with names, and what their forms offer. Those that are called off with their meeting are not among
 * `tasks`, but in `calledOff`. Callers check permissions.
 */
export async function taskPageData(eventId: string) {
  const [assembly, records, meetings, files, { moot }] = await Promise.all([
    loadTaskAssembly(eventId),
    taskRecords(eventId),
    loadTaskMeetings(eventId),
    db().taskFile.findMany({ where: { task: { eventId } }, omit: { bytes: true }, orderBy: { id: "asc" } }),
    loadIdleTasks([eventId], clock.now()),
  ])
  const { nameOf, staff, leaders } = await staffChoices(eventId, records.flatMap(peopleOfTask))
  const groups = new Map(leaders.map(({ id, unit }) => [id, unit]))
  const meetingsById = new Map(meetings.map((meeting) => [meeting.id, meeting]))
  const meetingOf = ({ meetingId }: TaskRecord) => meetingsById.get(meetingId ?? "")
  const filesOf = groupedBy(files, ({ taskId }) => taskId)
  const tasks = records.map(
    (task): TaskDto => ({
      ...task,
      assembly,
      eventId,
      meetingTitle: meetingOf(task)?.title ?? "",
      ownerName: nameOf(task.ownerId),
      ownerGroup: groups.get(task.ownerId ?? "") ?? "",
      backupName: nameOf(task.backupId),
      leaderName: nameOf(task.leaderId),
      helpers: task.helperIds.map((id) => ({ id, name: nameOf(id) })),
      files: filesOf.get(task.id) ?? [],
      isMoot: moot.has(task.id),
    }),
  )
  const workers = new Set(records.flatMap(workersOf))
  const staffIds = new Set(staff.map(({ id }) => id))
  const gaps = traitsOf(assembly).hasSecretariat ? keyTaskGaps(meetings, tasks) : []
  return {
    tasks: tasks.filter((task) => !isCalledOff(task, meetingOf(task))),
    calledOff: tasks.filter((task) => isCalledOff(task, meetingOf(task))),
    staff: [...staff, ...leaders.filter(({ id }) => workers.has(id) && !staffIds.has(id))],
    leaders,
    missing: gaps.filter(({ missing }) => missing).length,
    meetings: meetings.map(({ id, title, cancelled }) => ({ id, title, cancelled })),
  }
}

/** `taskPageData` for a user. Null when they may not see the event's tasks. */
export async function tasksFor(actor: Actor, eventId: string) {
  const access = await eventFor(actor, eventId)
  return access && mayReadTasks(actor) ? { ...access, ...(await taskPageData(eventId)) } : null
}

/** The tasks of one staff member in one event, for the printed list. Null when not found. */
export async function tasksOfPerson(actor: Actor, eventId: string, participationId: string) {
  const found = await tasksFor(actor, eventId)
  const person = found?.leaders.find(({ id }) => id === participationId)
  return found && person ? { ...found, person, tasks: found.tasks.filter((task) => worksOn(task, person.id)) } : null
}

const WITH_TASKS = [{ ownedTasks: { some: {} } }, { helpedTasks: { some: {} } }, { backedTasks: { some: {} } }]

/** The places in running events of the person linked to an account, where they have tasks. Null when none is linked. */
export async function placesWithTasks(actor: UserActor, tx: Tx = db()) {
  const user = await tx.user.findUnique({ where: { id: actor.id }, select: { personId: true } })
  if (!user?.personId) return null
  const event = { archivedAt: null, ...(!mayReadOfficeDuty(actor) && { kind: { not: "office" } }) }
  return tx.participation.findMany({
    where: { personId: user.personId, event, OR: WITH_TASKS },
    select: { id: true, eventId: true, event: { select: { shortTitle: true, zone: true } } },
    orderBy: { event: { startsOn: "desc" } },
  })
}

export const hasTasks = async (participationId: string): Promise<boolean> =>
  (await db().participation.count({ where: { id: participationId, OR: WITH_TASKS } })) > 0

/** The tasks that somebody owns, helps with or stands by for. Callers check permissions. */
export const ownTasks = async (eventId: string, participationId: string): Promise<TaskDto[]> =>
  (await taskPageData(eventId)).tasks.filter((task) => worksOn(task, participationId))

/** `provisionalYearsOf` some tasks of an event. Callers check permissions. */
export async function provisionalYearsIn(eventId: string, tasks: readonly TaskRecord[]): Promise<number[]> {
  const access = tasks.some(({ leadDays }) => leadDays !== null) ? await eventFor(THE_PROGRAM, eventId) : null
  return access ? provisionalYearsOf(tasks, await leadContextOf(access.event)) : []
}

/** The user's own tasks in all their events. */
export async function myTasks(actor: UserActor) {
  const places = await placesWithTasks(actor)
  const events = await Promise.all(
    (places ?? []).map(async ({ id, eventId, event }) => {
      const tasks = await ownTasks(eventId, id)
      return {
        ...event,
        eventId,
        participationId: id,
        seesEvent: (await eventOrOfficeFor(actor, eventId)) !== null,
        tasks,
        provisionalYears: await provisionalYearsIn(eventId, tasks),
      }
    }),
  )
  return { linked: places !== null, events, tasks: events.flatMap(({ tasks }) => tasks) }
}

/** A file of a task. Null when the actor may not see it. */
export async function taskFileFor(actor: Actor, eventId: string, id: string) {
  if (!mayReadTasks(actor)) return null
  const own = { person: { users: { some: { id: actorId(actor) } } } }
  const task = (await eventFor(actor, eventId)) ? { eventId } : { eventId, owner: own }
  return db().taskFile.findFirst({ where: { id, task } })
}
