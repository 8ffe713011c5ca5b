import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { stageAtMeeting } from "@/lib/core/events/rules/lead-time"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import { recordUndoStep } from "@/lib/core/undo-steps/store/record"
import { removeRows } from "@/lib/core/undo-steps/store/remove-rows"
import { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { taskRecords } from "../queries/tasks"
import type { TaskCardMove } from "../rules/card-moves"
import { circleAmong } from "../rules/dependencies"
import { peopleOfTask } from "../rules/task"
import { type TaskRecord, type TypedDue, taskRecord } from "../schema"
import { taskStepFormat } from "../schema/step"
import { clearMarks } from "./marks"
import { resolveOwners } from "./owners"
import { watchTasks } from "./tell"

/** `put`: new and changed tasks. `drop`: ids of those to delete. `typed`: how the deadline of a new task was given. */
export type TaskChange = {
  /** Tasks that `put` adds were deleted, and come back with their assigners. */
  readonly isRestored?: boolean
  readonly put?: readonly TaskRecord[]
  readonly drop?: readonly string[]
  readonly reason?: string
  readonly typed?: TypedDue
  /** New owners hear at once, and not from the next run of the job. */
  readonly isUrgent?: boolean
  /** It follows from another change, whose undo sets it right. So it is no step of its own. */
  readonly isDerived?: boolean
  /** The name cards that tasks ask to move, by task id. Their owners have to accept them anew. */
  readonly cards?: ReadonlyMap<string, TaskCardMove[]>
}
export type OpenTasks = {
  readonly tx: Tx
  readonly event: EventHead
  readonly tasks: Awaited<ReturnType<typeof taskRecords>>
  readonly now: Date
}
export type TaskRefusal =
  | { readonly code: "no_such_meeting" | "no_such_person" | "no_such_task" | "task_start_not_before_deadline" }
  | { readonly code: "tasks_in_circle"; readonly names: readonly string[] }
  | { readonly code: "too_many_tasks"; readonly most: number }

export const MOST_TASKS = 5000
const COLUMNS = Object.keys(taskRecord.shape).filter((name) => name !== "helperIds")
const columnsOf = (table: string) => Prisma.raw(COLUMNS.map((name) => `${table}"${name}"`).join(", "))
const AUDITED = [
  "title",
  "standard",
  "meetingId",
  "ownerId",
  "backupId",
  "leaderId",
  "helperIds",
  "startsAt",
  "dueAt",
  "priority",
  "area",
  "status",
  "result",
] as const

/** Refuses placeholders, and people who are not of this event. */
export async function checkTaskPeople(
  tx: Tx,
  eventId: string,
  people: readonly (string | null)[],
): Promise<Outcome<null, TaskRefusal>> {
  const ids = [...new Set(people.filter((id) => id !== null))]
  const found = await tx.participation.count({ where: { id: { in: ids }, eventId, person: { isPlaceholder: false } } })
  return found === ids.length ? accept(null) : refuse({ code: "no_such_person" })
}

async function checkChange(
  { tx, event, tasks }: OpenTasks,
  after: readonly TaskRecord[],
): Promise<Outcome<null, TaskRefusal>> {
  if (after.some(({ startsAt, dueAt }) => startsAt && !(dueAt && startsAt < dueAt)))
    return refuse({ code: "task_start_not_before_deadline" })
  const meetingIds = [...new Set(after.flatMap(({ meetingId }) => meetingId ?? []))]
  if ((await tx.meeting.count({ where: { id: { in: meetingIds }, eventId: event.id } })) < meetingIds.length)
    return refuse({ code: "no_such_meeting" })
  const all = [...new Map([...tasks, ...after].map((task) => [task.id, task])).values()]
  if (all.length > MOST_TASKS) return refuse({ code: "too_many_tasks", most: MOST_TASKS })
  const circle = circleAmong(all)
  if (circle.length > 0) return refuse({ code: "tasks_in_circle", names: circle.map(({ title }) => title) })
  return checkTaskPeople(tx, event.id, after.flatMap(peopleOfTask))
}

/** Every task of a small meeting's event belongs to that meeting. */
async function withSmallMeeting(
  { tx, event }: OpenTasks,
  tasks: readonly TaskRecord[],
): Promise<readonly TaskRecord[]> {
  if (!isSmallMeeting(event) || tasks.every(({ meetingId }) => meetingId)) return tasks
  const [meeting] = (await leadContextOf(event, tx)).meetings
  return tasks.map((task) => {
    if (task.meetingId || !meeting) return task
    const dueAt = task.dueAt ? new Date(task.dueAt) : null
    return { ...task, meetingId: meeting.id, stage: stageAtMeeting({ ...task, dueAt }, meeting) }
  })
}

async function writeHelpers(tx: Tx, tasks: readonly TaskRecord[]): Promise<void> {
  const helpers = JSON.stringify(Object.fromEntries(tasks.map(({ id, helperIds }) => [id, helperIds])))
  await tx.$executeRaw`
    DELETE FROM "TaskHelper" USING jsonb_each(${helpers}::jsonb) WHERE "taskId" = key AND NOT value ? "participationId"`
  await tx.taskHelper.createMany({
    data: tasks.flatMap(({ id, helperIds }) => helperIds.map((participationId) => ({ taskId: id, participationId }))),
    skipDuplicates: true,
  })
}

/** The new owners of these tasks have to accept them, except for the actor. */
async function askToAccept(tx: Tx, actor: Actor, tasks: readonly TaskRecord[]): Promise<void> {
  if (tasks.length === 0) return
  await tx.$executeRaw`
    UPDATE "Task" task SET "needsAccepting" = NOT EXISTS (
      SELECT FROM "User" account JOIN "Participation" place USING ("personId")
      WHERE account.id = ${actorId(actor)} AND place.id = task."ownerId")
    WHERE task.id = ANY(${tasks.map(({ id }) => id)})`
}

/** Every change to the plan of tasks is written here, with its audit rows and its step for undo. Returns how many tasks changed. */
export async function writeTasks(
  open: OpenTasks,
  actor: Actor,
  action: string,
  { put = [], drop = [], reason, typed, cards, isUrgent = false, isDerived, isRestored = false }: TaskChange,
): Promise<Outcome<number, TaskRefusal>> {
  const {
    tx,
    event: { id: eventId },
  } = open
  const touched = new Set([...put.map(({ id }) => id), ...drop])
  const old = new Map(open.tasks.filter(({ id }) => touched.has(id)).map((task) => [task.id, taskRecord.parse(task)]))
  const after = (await withSmallMeeting(open, put))
    .map((task) => taskRecord.parse(task))
    .filter((task) => cards?.has(task.id) || !isSame(task, old.get(task.id)))
  const ids = [...after.map(({ id }) => id), ...drop]
  const sound = await checkChange(open, after)
  if (!sound.ok || ids.length === 0) return sound.ok ? accept(0) : sound
  const watched = await watchTasks({ ...open, actor }, { ids, isUrgent })
  const dropped = drop.filter((id) => old.has(id))
  await clearMarks(tx, dropped)
  await removeRows(tx, "Task", dropped)
  await tx.$executeRaw`
    INSERT INTO "Task" AS old ("eventId", "createdAt", ${columnsOf("")})
    SELECT ${eventId}, ${open.now}::timestamptz, ${columnsOf("")} FROM jsonb_populate_recordset(NULL::"Task", ${JSON.stringify(after)}::jsonb)
    ON CONFLICT (id) DO UPDATE SET (${columnsOf("")}) = (${columnsOf("excluded.")}), revision = old.revision + 1`
  for (const [id, cardMoves] of cards ?? []) await tx.task.update({ where: { id }, data: { oneOff: true, cardMoves } })
  if (typed) await tx.task.updateMany({ where: { id: { in: ids } }, data: { typedDue: typed } })
  const givenIds = after
    .filter(({ id, ownerId }) => ownerId && ownerId !== old.get(id)?.ownerId && (old.has(id) || !isRestored))
    .map(({ id }) => id)
  if (actor.kind === "user" && givenIds.length > 0)
    await tx.task.updateMany({ where: { id: { in: givenIds } }, data: { assignerId: actor.id } })
  await writeHelpers(tx, after)
  await askToAccept(
    tx,
    actor,
    after.filter(({ id, ownerId }) => ownerId && (cards?.has(id) || ownerId !== watched.before.get(id)?.ownerId)),
  )
  const records = ids.map((id, at): AuditRecord => {
    const was = old.get(id)
    const is = after[at]
    return {
      eventId,
      action,
      subject: { kind: "task", id, title: (is ?? was)?.title ?? "" },
      before: was && pick(was, AUDITED),
      after: is && { ...pick(is, AUDITED), reason },
    }
  })
  await writeAudits(tx, actor, records)
  await watched.tell()
  if (isDerived) return accept(ids.length)
  const before = ids.flatMap((id) => old.get(id) ?? [])
  const code = after.length === 0 ? "tasks_deleted" : before.length === 0 ? "tasks_added" : "tasks_changed"
  const words = { code, title: records[0]?.subject.title, count: ids.length } as const
  await recordUndoStep(tx, actor, {
    eventId,
    area: "tasks",
    words,
    touched: ids,
    data: taskStepFormat.freeze({ before, after }),
  })
  return accept(ids.length)
}

/** Opens the draft for its tasks. Refusals: no_such_event, not_allowed, event_archived. */
export async function openTasks(tx: Tx, actor: Actor, eventId: string): Promise<Outcome<OpenTasks, DraftRefusal>> {
  const draft = await openDraft(tx, actor, eventId, "tasks")
  return draft.ok
    ? accept({ tx, event: draft.value.event, tasks: await taskRecords(eventId, tx), now: clock.now() })
    : draft
}

/** Opens the tasks of an event, lets `decide` say what changes, and writes it, all or nothing. Returns `told` with the number of tasks. */
export const planTasks = <Told extends object = object>(
  actor: Actor,
  eventId: string,
  action: string,
  decide: (open: OpenTasks) => Promise<Outcome<TaskChange & { told?: Told }>>,
) =>
  inTransaction<Outcome<Told & { tasks: number }>>(async (tx) => {
    const open = await openTasks(tx, actor, eventId)
    if (!open.ok) return open
    const change = await decide(open.value)
    if (!change.ok) return change
    const put = await resolveOwners(tx, actor, eventId, change.value.put ?? [])
    if (!put.ok) return put
    const written = await writeTasks(open.value, actor, action, { ...change.value, put: put.value })
    return written.ok ? accept({ ...(change.value.told as Told), tasks: written.value }) : written
  })
