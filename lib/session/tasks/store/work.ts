import type { z } from "zod"
import { noteKnownPages } from "@/lib/core/accounts/store/known-links"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { eventOrOfficeFor } from "@/lib/core/events/queries/access"
import { closedOf } from "@/lib/core/events/queries/closed"
import type { EventHead } from "@/lib/core/events/schema"
import { recountLeadTimes } from "@/lib/core/events/store/lead-times"
import { markKnown } from "@/lib/core/notices/store/known"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { acceptUpload, type Upload } from "@/lib/platform/upload"
import { loadTaskStates } from "../queries/task-states"
import { placesWithTasks, STILL_TO_DO } from "../queries/tasks"
import { asSent, finishedMarks } from "../rules/announced"
import { checkEvidence } from "../rules/evidence"
import { checkResult, mayTakeBack, pictureType, worksOn } from "../rules/task"
import type { AnswerTaskInput, acceptAllInput, FinishTaskInput, TaskInput, TemplateInput } from "../schema"
import { TASK_FILE_LIMITS } from "../schema/choices"
import { markCardMovesAccepted, markReopened, storeMarks } from "./marks"
import { announceTasks, watchTasks } from "./tell"
import { taskWorkerIn } from "./worker"

type Next = Pick<Prisma.TaskUncheckedCreateInput, "status" | "result" | "acceptedAt" | "doneAt" | "doneBy">

/** A task for its owner, backup or helpers, or for those who plan tasks. Refusals: no_such_task, not_allowed, task_without_owner. */
async function openTask(
  tx: Tx,
  actor: Actor,
  { eventId, taskId: id }: TaskInput,
): Promise<Outcome<{ task: Prisma.TaskModel; event: EventHead; isOwner: boolean }>> {
  const worker = await taskWorkerIn(tx, actor, eventId)
  if (!worker.ok) return worker
  const task = await tx.task.findFirst({ where: { id, eventId }, include: { helpers: true } })
  if (!task) return refuse({ code: "no_such_task" })
  const theirs = worksOn({ ...task, helperIds: task.helpers.map((helper) => helper.participationId) }, worker.value.id)
  if (!theirs && !worker.value.mayPlan)
    return refuse({ code: actor.kind === "delegate" ? "no_such_task" : "not_allowed" })
  if (!task.ownerId) return refuse({ code: "task_without_owner", title: task.title })
  return accept({ task, event: worker.value.event, isOwner: task.ownerId === worker.value.id })
}

/** A step of the work on a task. `decide` returns null when it is made already. Refuses task_changed. */
const step = (
  action: "task.accept" | "task.finish" | "task.reopen",
  actor: Actor,
  { eventId, taskId: id, given }: AnswerTaskInput,
  decide: (task: Prisma.TaskModel, tx: Tx, isOwner: boolean, event: EventHead) => Promise<Outcome<Next | null>>,
) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const open = await openTask(tx, actor, { eventId, taskId: id })
    if (!open.ok) return open
    const { task, event, isOwner } = open.value
    if (given !== undefined && Number(task.assignedAt) > given) return refuse({ code: "task_changed" })
    const next = await decide(task, tx, isOwner, event)
    if (!next.ok || !next.value) return next.ok ? accept(null) : next
    const watched = await watchTasks(
      { tx, actor, event, now: clock.now() },
      { ids: task.status === "DONE" ? [id] : [] },
    )
    const { status, result } = await tx.task.update({
      where: { id },
      data: { ...next.value, revision: { increment: 1 } },
    })
    if (action === "task.accept") await markCardMovesAccepted(tx, [id])
    if (action === "task.reopen") await markReopened(tx, id)
    if (task.status === "DONE") await recountLeadTimes(tx, event, { only: new Set([id]) })
    await watched.tell()
    await writeAudit(tx, actor, {
      eventId,
      action,
      subject: { kind: "task", id, title: task.title },
      before: pick(task, ["status", "result"]),
      after: { status, result },
    })
    return accept(null)
  })

/** The owner has acted on these tasks, so their waiting messages need not tell them. */
async function markKnownToOwner(tx: Tx, tasks: readonly Prisma.TaskModel[], now: Date): Promise<void> {
  const ownerId = tasks[0]?.ownerId
  if (!ownerId) return
  const { personId } = await tx.participation.findUniqueOrThrow({ where: { id: ownerId } })
  await markKnown(
    tx,
    tasks.map(({ id }) => ({ personId, part: "tasks", key: id })),
    now,
  )
}

/** A task that its owner accepts before it was sent goes only to its helpers. */
async function markAccepted(writing: Writing, tasks: readonly Prisma.TaskModel[]): Promise<void> {
  const { tx, event, now } = writing
  await markKnownToOwner(tx, tasks, now)
  const ids = tasks.filter(({ sentAt }) => !sentAt).map(({ id }) => id)
  const unsent = ids.length > 0 ? [...(await loadTaskStates(tx, event.id, ids)).values()] : []
  await announceTasks(
    writing,
    unsent.map((was) => ({ was, is: asSent(was, now), readerIds: was.helperIds })),
  )
}

/** 接收: the owner confirms that they have received the task (即交即办). Refuses task_without_owner. */
export const acceptTask = (actor: Actor, input: AnswerTaskInput, now: Date) =>
  step("task.accept", actor, input, async (task, tx, isOwner, event) => {
    if (task.status !== "OPEN") return accept(null)
    if (isOwner) await markAccepted({ tx, actor, event, now }, [task])
    return accept({ status: "ACCEPTED", acceptedAt: now })
  })

/** Accepts all tasks of an event that the actor owns and still has to do. */
export const acceptOwnTasks = (actor: Actor, { eventId, given }: z.output<typeof acceptAllInput>, now: Date) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const worker = await taskWorkerIn(tx, actor, eventId)
    if (!worker.ok) return worker
    const data = { status: "ACCEPTED", acceptedAt: now, revision: { increment: 1 } } as const
    const where = { ...STILL_TO_DO, eventId, ownerId: worker.value.id, status: "OPEN" } as const
    if (given !== undefined && (await tx.task.count({ where: { ...where, assignedAt: { gt: new Date(given) } } })) > 0)
      return refuse({ code: "task_changed" })
    const tasks = await tx.task.updateManyAndReturn({ where, data })
    await markAccepted({ tx, actor, event: worker.value.event, now }, tasks)
    await markCardMovesAccepted(
      tx,
      tasks.map(({ id }) => id),
    )
    await writeAudits(
      tx,
      actor,
      tasks.map(({ id, title }) => ({
        eventId,
        action: "task.accept",
        subject: { kind: "task", id, title },
        after: { status: data.status },
      })),
    )
    return tasks.length > 0 ? accept(null) : refuse({ code: "no_such_task" })
  })

/** Keeps a file with a task. What somebody sends by link is summed over all their links, old and new. */
async function keepFile(
  tx: Tx,
  actor: Actor,
  { eventId, taskId }: TaskInput,
  { name, bytes }: Upload,
): Promise<Outcome<null>> {
  const sender = actor.kind === "delegate" ? actor.participationId : null
  const [sent] = await tx.$queryRaw<{ bytes: number }[]>`
    SELECT coalesce(sum(octet_length(bytes)), 0)::int AS bytes FROM "TaskFile" JOIN "Task" task ON task.id = "taskId"
    WHERE "eventId" = ${eventId} AND sender = ${sender}`
  const fits = checkEvidence(bytes, await tx.taskFile.count({ where: { taskId } }), sent?.bytes ?? 0)
  if (!fits.ok) return fits
  await tx.taskFile.create({
    data: { taskId, name, bytes, sender },
    select: { id: true },
  })
  return accept(null)
}

async function acceptTaskFile(actor: Actor, input: TaskInput, file: File): Promise<Outcome<Upload>> {
  const open = await inTransaction((tx) => openTask(tx, actor, input))
  return open.ok ? acceptUpload(file, { limitMb: TASK_FILE_LIMITS.limitMb, kind: "any" }) : open
}

/** 办结, with what the task asks for. Refuses changed_meanwhile, and as `acceptUpload`, `checkResult` and `checkEvidence`. */
export async function finishTask(
  actor: Actor,
  { result, file, ...input }: FinishTaskInput,
  now: Date,
): Promise<Outcome<null>> {
  const upload = file && (await acceptTaskFile(actor, input, file))
  if (upload && !upload.ok) return upload
  return step("task.finish", actor, input, async (task, tx, isOwner) => {
    const { proof, status } = task
    if (status === "DONE") return refuse({ code: "changed_meanwhile" })
    const sound = checkResult(proof, result, upload !== undefined && pictureType(upload.value.bytes) !== null)
    if (!sound.ok) return sound
    const kept = upload && (await keepFile(tx, actor, input, upload.value))
    if (kept && !kept.ok) return kept
    if (isOwner) await markKnownToOwner(tx, [task], now)
    const state = (await loadTaskStates(tx, task.eventId, [task.id])).get(task.id)
    if (state) await storeMarks(tx, [{ ...state, marks: finishedMarks(isOwner ? asSent(state, now) : state) }])
    return accept({ status: "DONE", doneAt: now, doneBy: actor.name, result })
  })
}

/** Finishes those of these tasks that are open, because what they were for is over. Callers have locked the event and check permissions. */
export async function finishTasksIn(
  tx: Tx,
  actor: Actor,
  eventId: string,
  ids: readonly string[],
  now: Date,
  result?: string,
): Promise<void> {
  const tasks = await tx.task.updateManyAndReturn({
    where: { eventId, id: { in: [...ids] }, status: { not: "DONE" } },
    data: { status: "DONE", doneAt: now, doneBy: actor.name, result, revision: { increment: 1 } },
  })
  const sentIds = tasks.filter(({ sentAt }) => sentAt).map(({ id }) => id)
  const sent = sentIds.length > 0 ? [...(await loadTaskStates(tx, eventId, sentIds)).values()] : []
  await storeMarks(
    tx,
    sent.map((task) => ({ ...task, marks: finishedMarks(task) })),
  )
  await writeAudits(
    tx,
    actor,
    tasks.map(({ id, title, status }) => ({
      eventId,
      action: "task.finish",
      subject: { kind: "task", id, title },
      after: { status, result },
    })),
  )
}

/** Reopens a finished task. A lead time is counted anew. Its result stays in the audit log. */
export const reopenTask = (actor: Actor, input: TaskInput) =>
  step("task.reopen", actor, input, async () => accept({ status: "OPEN", doneAt: null, doneBy: "", acceptedAt: null }))

/** Takes back the actor's own 办结, so that the task stands as before. Refuses task_stays_finished unless `mayTakeBack`. */
export const takeBackFinish = (actor: Actor, input: TaskInput): Promise<Outcome<null>> =>
  step("task.reopen", actor, input, async (task, tx) => {
    if (task.status !== "DONE") return accept(null)
    const { closedIds } = await closedOf(task.eventId, tx)
    const cancelled = (await loadTaskStates(tx, task.eventId, [task.id])).get(task.id)?.cancelled ?? false
    if (!mayTakeBack(task, actor.name, { cancelled, closedIds })) return refuse({ code: "task_stays_finished" })
    return accept({ status: task.acceptedAt ? "ACCEPTED" : "OPEN", doneAt: null, doneBy: "", result: "" })
  })

/** The path of the user's own page of tasks in an event, which has their calendar. Refuses no_such_task when they have none there. */
export async function ownTaskPage(actor: UserActor, { eventId }: TemplateInput): Promise<Outcome<{ path: string }>> {
  const place = (await placesWithTasks(actor))?.find((candidate) => candidate.eventId === eventId)
  if (!place || !(await eventOrOfficeFor(actor, eventId))) return refuse({ code: "no_such_task" })
  const links = await linkTokensFor({ kind: "system", name: actor.name }, eventId, [place.id])
  await noteKnownPages(db(), actor, [place.id])
  return links.ok ? accept({ path: `${links.value[0]?.path}/tasks` }) : links
}
