import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayCreateEvent, mayRunEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import type { FileNote } from "@/lib/kernel/file-note"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Sentence } from "@/lib/kernel/sentence"
import { notesOfTables } from "@/lib/kernel/sheets/import-sheets"
import { aside } from "@/lib/platform/aside"
import { newId } from "@/lib/platform/new-id"
import { importUpload } from "@/lib/platform/upload"
import { areaLeadsOf } from "../queries/tasks"
import { taskTemplates } from "../queries/templates"
import { tasksOfTemplate } from "../rules/apply-template"
import { withAreaLead } from "../rules/task"
import { templateItems, templateRows } from "../rules/template-table"
import type { applyTemplateInput, saveTemplateInput } from "../schema"
import { planTasks } from "./write"

/** Adds what a template has and the event lacks, for the people of each area. `notes`: what could not be done as written. Refuses no_such_template. */
export const applyTemplate = (actor: Actor, { eventId, name, meetingId }: z.output<typeof applyTemplateInput>) =>
  planTasks<{ notes: Sentence[] }>(actor, eventId, "task.template", async ({ tx, event, tasks: existing, now }) => {
    const template = (await taskTemplates(tx)).get(name)
    if (!template) return refuse({ code: "no_such_template" })
    const meetings = await meetingPlansOf(eventId, tx)
    const only = meetings.find(({ id }) => id === meetingId) ?? null
    if (meetingId && !only) return refuse({ code: "no_such_meeting" })
    const { ownDays, kindNames } = await officeSettingsOf(tx)
    const leads = await areaLeadsOf(eventId, tx)
    const { items, notes } = templateItems(template.rows)
    const made = tasksOfTemplate(items, { event, ownDays, kindNames, meetings, only, existing, now, makeId: newId })
    return accept({
      put: made.tasks.map((task) => withAreaLead(task, leads, now)),
      told: { notes: [...notes, ...made.notes] },
    })
  })

/**
 * Keeps a workbook as a template of the whole office, or removes one. For those who run an event. Refusals: template_not_found,
 * those of `importUpload`, `readTables` and `lockForDay`.
 */
export async function saveTemplate(
  actor: Actor,
  { eventId, name, file }: z.output<typeof saveTemplateInput>,
): Promise<Outcome<{ tasks: number; notes: Sentence[]; fileNotes?: FileNote[] }>> {
  if (!mayCreateEvent(actor)) return refuse({ code: "not_allowed" })
  const tables = file && (await importUpload(file, (sent) => aside("readTables", sent)))
  const rows = tables?.ok ? templateRows(tables.value) : tables
  if (rows && !rows.ok) return rows
  return inEventAs(actor, eventId, mayRunEvent, async (tx) => {
    if (rows)
      await tx.taskTemplate.upsert({
        where: { name },
        create: { name, rows: rows.value },
        update: { rows: rows.value },
      })
    else await tx.taskTemplate.deleteMany({ where: { name } })
    const { items, notes } = templateItems(rows?.value ?? [])
    await writeAudit(tx, actor, {
      action: rows ? "template.import" : "template.delete",
      subject: { kind: "template", id: name, title: name },
      after: { tasks: items.length },
    })
    const fileNotes = notesOfTables(tables?.ok ? tables.value : [])
    return accept({ tasks: items.length, notes, ...(fileNotes.length > 0 ? { fileNotes } : {}) })
  })
}
