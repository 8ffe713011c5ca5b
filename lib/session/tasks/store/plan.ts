import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { hasLeadTime, leadDeadline, worksFor } from "@/lib/core/events/rules/lead-time"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { daysLater } from "@/lib/kernel/zoned"
import { newId } from "@/lib/platform/new-id"
import { areaLeadsOf } from "../queries/tasks"
import { leadOnEarlierDay, missingKeyTasks } from "../rules/key-tasks"
import { blankTask, changedTask, movedTimes, peopleOfLead, withAreaLead, worksOn } from "../rules/task"
import {
  type AssignOwnerInput,
  type areaLeadsInput,
  type CreateTaskInput,
  editTasksInput,
  type handOverInput,
  type TaskInput,
  type TaskRecord,
  type TemplateInput,
  type UpdateTaskInput,
} from "../schema"
import { resolveOwner, resolveOwners } from "./owners"
import { checkTaskPeople, type OpenTasks, planTasks } from "./write"

const NO_SUCH_TASK = refuse({ code: "no_such_task" })

/** These tasks of the event; null when one of them is not. */
function tasksAmong({ tasks }: OpenTasks, ids: readonly string[]) {
  const wanted = new Set(ids)
  const found = tasks.filter(({ id }) => wanted.has(id))
  return found.length === wanted.size ? found : null
}

/** An unfinished task with the deadline that its lead time gives: none while its meeting has no time. */
async function counted({ tx, event }: OpenTasks, task: TaskRecord): Promise<TaskRecord> {
  if (task.status === "DONE" || !hasLeadTime(task)) return task
  return { ...task, ...movedTimes(task, leadDeadline(task, await leadContextOf(event, tx))?.toISOString() ?? null) }
}

/** Creates a task. Refusals of all these: those of `openTasks`, and TaskRefusal. */
export const createTask = (actor: Actor, { eventId, dueWords = "", ownerContact, ...fields }: CreateTaskInput) =>
  planTasks(actor, eventId, "task.create", async (open) => {
    const owner = await resolveOwner(open.tx, actor, eventId, fields.ownerId ?? "", ownerContact)
    if (!owner.ok) return owner
    const task = await counted(
      open,
      changedTask(blankTask(newId(), fields.kind), { ...fields, ownerId: owner.value || null }, open.now),
    )
    const typed = { words: dueWords, at: open.now.toISOString() }
    return tasksAmong(open, task.afterIds) ? accept({ put: [task], typed, told: { id: task.id } }) : NO_SUCH_TASK
  })

/** Changes a task. Refuses `changed_meanwhile` when somebody else has changed it since `revision`. */
export const updateTask = (actor: Actor, { eventId, taskId, revision, ...fields }: UpdateTaskInput) =>
  planTasks(actor, eventId, "task.update", async (open) => {
    const [task] = tasksAmong(open, [taskId]) ?? []
    if (!task || !tasksAmong(open, fields.afterIds ?? [])) return NO_SUCH_TASK
    if (await isOutdated(open.tx, { id: taskId }, task.revision, revision)) return refuse({ code: "changed_meanwhile" })
    return accept({ put: [await counted(open, changedTask(task, fields, open.now))] })
  })

/** Assigns tasks to one owner, or removes the owner with null. */
export const assignOwner = (actor: Actor, { eventId, taskIds, ownerId }: AssignOwnerInput) =>
  planTasks(actor, eventId, "task.assign", async (open) => {
    const put = tasksAmong(open, taskIds)?.map((task) => changedTask(task, { ownerId }, open.now))
    return put ? accept({ put }) : NO_SUCH_TASK
  })

/** Changes or deletes several tasks. */
export const editTasks = (
  actor: Actor,
  { eventId, taskIds, remove, days, ...given }: z.output<typeof editTasksInput>,
) =>
  planTasks(actor, eventId, remove ? "task.delete" : "task.update", async (open) => {
    const tasks = tasksAmong(open, taskIds)
    if (!tasks) return NO_SUCH_TASK
    if (remove) return accept({ drop: tasks.map(({ id }) => id) })
    const change = {
      backupId: given.backupId ?? undefined,
      leaderId: given.leaderId ?? undefined,
      area: given.area || undefined,
      priority: Number(given.priority) || undefined,
    }
    const moved = ({ dueAt }: TaskRecord) => dueAt && daysLater(new Date(dueAt), days, open.event.zone).toISOString()
    return accept({ put: tasks.map((task) => changedTask(task, { ...change, dueAt: moved(task) }, open.now)) })
  })

export const deleteTask = (actor: Actor, { eventId, taskId }: TaskInput) =>
  editTasks(actor, editTasksInput.parse({ eventId, taskIds: [taskId], remove: true }))

/**
 * 移交: takes somebody off all their unfinished tasks and areas. What they own goes to `toId`, or else to each task's backup. Refuses
 * tasks_without_backup with their titles, and nothing_to_hand_over.
 */
export const handOverTasks = (
  actor: Actor,
  { eventId, fromId, toId: chosenId, reason }: z.output<typeof handOverInput>,
) =>
  planTasks(actor, eventId, "task.hand_over", async ({ tx, tasks, now }) => {
    const successor = chosenId ? await resolveOwner(tx, actor, eventId, chosenId) : accept(null)
    if (!successor.ok) return successor
    const toId = successor.value
    const theirs = tasks.filter((task) => task.status !== "DONE" && worksOn(task, fromId))
    if (theirs.length === 0 || toId === fromId) return refuse({ code: "nothing_to_hand_over" })
    const stranded = theirs.filter(({ ownerId, backupId }) => ownerId === fromId && !(toId ?? backupId))
    if (stranded.length > 0)
      return refuse({
        code: "tasks_without_backup",
        count: stranded.length,
        names: stranded.slice(0, 5).map(({ title }) => title),
      })
    const instead = (id: string | null) => (id === fromId ? toId : id)
    const put = theirs.map((task) => {
      const ownerId = task.ownerId === fromId ? (toId ?? task.backupId) : task.ownerId
      return changedTask(
        task,
        { ownerId, backupId: instead(task.backupId), helperIds: task.helperIds.flatMap((id) => instead(id) ?? []) },
        now,
      )
    })
    const known = await checkTaskPeople(tx, eventId, [toId])
    if (!known.ok) return known
    // Otherwise the board would go on naming them as the one to call.
    for (const lead of await areaLeadsOf(eventId, tx)) {
      if (lead.ownerId !== fromId && lead.backupId !== fromId) continue
      const ownerId = lead.ownerId === fromId ? (toId ?? lead.backupId) : lead.ownerId
      const backupId = instead(lead.backupId)
      await tx.areaLead.updateMany({
        where: { eventId, area: lead.area },
        data: { ownerId, backupId: backupId === ownerId ? null : backupId },
      })
    }
    return accept({ put, reason })
  })

/** 板块分工: names who answers for each area, and gives them the empty places of its unfinished tasks. */
export const saveAreaLeads = (actor: Actor, { eventId, leads: chosen }: z.output<typeof areaLeadsInput>) =>
  planTasks(actor, eventId, "task.assign", async ({ tx, event, tasks, now }) => {
    const resolved = await resolveOwners(tx, actor, eventId, chosen)
    if (!resolved.ok) return resolved
    const leads = resolved.value
    const known = await checkTaskPeople(tx, eventId, leads.flatMap(peopleOfLead))
    if (!known.ok) return known
    await tx.areaLead.deleteMany({ where: { eventId } })
    await tx.areaLead.createMany({ data: leads.map((lead) => ({ ...lead, eventId })), skipDuplicates: true })
    await writeAudit(tx, actor, {
      eventId,
      action: "task.leads",
      subject: { kind: "event", id: eventId, title: event.title },
      after: { _leads: leads, _unlisted: true },
    })
    return accept({ put: tasks.map((task) => withAreaLead(task, leads, now)) })
  })

/** Adds the missing key tasks of all plenaries. `titles`: their titles in the office's language. */
export const applyKeyTasks = (actor: Actor, { eventId, titles }: TemplateInput & { titles: Record<string, string> }) =>
  planTasks(actor, eventId, "task.template", async ({ tx, event, tasks, now }) => {
    const meetings = (await meetingPlansOf(eventId, tx)).map((meeting) => ({ ...meeting, ...heldOf(meeting) }))
    const leads = await areaLeadsOf(eventId, tx)
    const calendar = { zone: event.zone, works: worksFor(event, (await officeSettingsOf(tx)).ownDays) }
    const context = await leadContextOf(event, tx)
    const put = missingKeyTasks(meetings, tasks, calendar, now).map(({ meetingId, kind, dueAt, leadMinutes }) =>
      withAreaLead(
        {
          ...blankTask(newId(), kind),
          meetingId,
          title: titles[kind] ?? kind,
          dueAt: dueAt?.toISOString() ?? null,
          leadMinutes,
          ...leadOnEarlierDay(meetingId, dueAt, context),
          priority: 1,
        },
        leads,
        now,
      ),
    )
    return accept({ put, told: { added: put.length } })
  })
