import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayCreateEvent, mayRunEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { confirmImport } from "@/lib/core/imports/store/confirm"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { areaLeadsOf } from "../queries/tasks"
import { plannedTemplate, type TemplateFile } from "../queries/template-import"
import { taskTemplates } from "../queries/templates"
import { essentialTasksOfTemplate, tasksOfTemplate } from "../rules/apply-template"
import { taskAssembly, withAreaLead } from "../rules/task"
import { templateItems } from "../rules/template-table"
import type { applyTemplateInput, removeTemplateInput } from "../schema"
import { rowSteps } from "./template-steps"
import { planTasks } from "./write"

/** Adds what a template has and the event lacks, for the people of each area. `notes`: what could not be done as written. Refuses no_such_template. */
export const applyTemplate = (actor: Actor, { eventId, name, meetingId, all }: z.output<typeof applyTemplateInput>) =>
  planTasks<{ notes: Sentence[] }>(actor, eventId, "task.template", async ({ tx, event, tasks: existing, now }) => {
    const template = (await taskTemplates(eventId, tx)).get(name)
    if (!template) return refuse({ code: "no_such_template" })
    const meetings = await meetingPlansOf(eventId, tx)
    const only = meetings.find(({ id }) => id === meetingId) ?? null
    if (meetingId && !only) return refuse({ code: "no_such_meeting" })
    const { ownDays, kindNames } = await officeSettingsOf(tx)
    const leads = await areaLeadsOf(eventId, tx)
    const { items, notes } = templateItems(template.rows, taskAssembly(event))
    const context = { event, ownDays, kindNames, meetings, only, existing, now, makeId: newId }
    const staffed = leads.filter(({ ownerId }) => ownerId).map(({ area }) => area)
    const made = all ? tasksOfTemplate(items, context) : essentialTasksOfTemplate(items, context, staffed)
    return accept({
      put: made.tasks.map((task) => withAreaLead(task, leads, now)),
      told: { notes: [...notes, ...made.notes] },
    })
  })

/** Templates are the whole office's, and are changed by those who run an event. Refuses not_allowed, and as `lockForDay`. */
async function onTemplates<T>(
  actor: Actor,
  eventId: string,
  work: (tx: Tx) => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
  return inEventAs(actor, eventId, mayRunEvent, async (tx) => {
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('task-templates'))`
    await keepStep(tx, actor, rowSteps.rules)
    return work(tx)
  })
}

/** Imports what the preview showed. It takes the place of a template with its name. Refuses as `plannedTemplate` and `confirmImport`. */
export const importTemplate = (actor: Actor, input: TemplateFile & { digest: string }): Promise<Outcome<Counts>> =>
  onTemplates<Counts>(actor, input.eventId, async (tx) => {
    const planned = await plannedTemplate(tx, input)
    if (!planned.ok) return planned
    return confirmImport(tx, actor, planned.value, { ...input, eventId: undefined }, async (table) => {
      await tx.taskTemplate.upsert({ where: { name: table.name }, create: table, update: table })
    })
  })

export const removeTemplate = (
  actor: Actor,
  { eventId, name }: z.output<typeof removeTemplateInput>,
): Promise<Outcome<null>> =>
  onTemplates<null>(actor, eventId, async (tx) => {
    await tx.taskTemplate.deleteMany({ where: { name } })
    await writeAudit(tx, actor, { action: "template.delete", subject: { kind: "template", id: name, title: name } })
    return accept(null)
  })
