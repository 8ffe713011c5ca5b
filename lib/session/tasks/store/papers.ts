import type { z } from "zod"
import { mayCreateEvent } from "@/lib/core/events/policy"
import type { EventHead } from "@/lib/core/events/schema"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { reportOfPages } from "@/lib/session/documents/queries/report-digest"
import { selectPages } from "@/lib/session/documents/rules/printed/reports"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { type DutiesAt, loadNotebooks } from "../queries/notebooks"
import { loadProvisionalNote } from "../queries/provisional-note"
import { tasksFor } from "../queries/tasks"
import { taskTemplates } from "../queries/templates"
import { assignmentBlocks, breakdownBlocks } from "../rules/papers"
import { peopleOfTask } from "../rules/task"
import { TEMPLATE_COLUMNS, templateWords } from "../rules/template-table"
import type { TaskDto, taskPaperInput } from "../schema"

/** The owners of these tasks may have read them on paper, although their messages still wait. */
async function markPrinted(tasks: readonly TaskDto[]): Promise<void> {
  const OR = tasks.flatMap(({ id, ownerId }) => (ownerId ? { key: id, participationId: ownerId } : []))
  if (OR.length === 0) return
  await db().heardFact.updateMany({
    where: { OR, part: "tasks", toldAt: null, copiedFor: { isEmpty: true } },
    data: { copiedFor: ["unsure"] },
  })
}

/** `replaces`: the people whose notebooks are outdated. */
export type TaskPaperRequest = z.output<typeof taskPaperInput> & { readonly replaces?: readonly string[] }

async function printNotebooks(
  actor: UserActor,
  { event, tasks }: { readonly event: EventHead; readonly tasks: readonly TaskDto[] },
  wanted: Pick<TaskPaperRequest, "of" | "replaces">,
  when: PrintMoment,
  dutiesAt: DutiesAt = () => [],
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const { at, people, cardTasks } = await loadNotebooks(event, tasks, dutiesAt)
  const pages = selectPages(at(when), when.locale, wanted)
  if (!pages) return refuse({ code: "nothing_to_print" })
  const { ids, contents } = pages
  const report = reportOfPages(pages, when.locale)
  const printed = await handOutReport(actor, event, { report, people, print: { kind: "notebooks", contents } }, when)
  if (printed.ok) await markPrinted(cardTasks.filter(({ ownerId }) => ownerId !== null && ids.includes(ownerId)))
  return printed
}

/**
 * The papers of tasks, and a template as a workbook to edit. `loadDuties`: what notebooks hold beside tasks.
 * Refusals: no_such_event, nothing_to_print.
 */
export async function printTasks(
  actor: UserActor,
  { eventId, paper, of, format, replaces }: TaskPaperRequest,
  when: PrintMoment,
  loadDuties?: (eventId: string) => Promise<DutiesAt>,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await tasksFor(actor, eventId)
  if (!found) return refuse({ code: "no_such_event" })
  const { event, tasks } = found
  if (paper === "notebook") return printNotebooks(actor, found, { of, replaces }, when, await loadDuties?.(eventId))
  if (paper === "template") {
    const template = (await taskTemplates(eventId)).get(of)
    if (!template) return refuse({ code: "nothing_to_print" })
    const records = template.rows.map((cells, at) => ({ cells, keptColumns: template.keptColumns[at] ?? [] }))
    const kept = mayCreateEvent(actor) ? keptForExport(records) : []
    const table = reportTable(
      "",
      [...templateWords().columns, ...kept.map(({ header }) => header)].map((name, at) => [
        name,
        TEMPLATE_COLUMNS[at] === "任务" || TEMPLATE_COLUMNS[at] === "标准" ? 22 : 8,
      ]),
      records.map((record) => [
        ...TEMPLATE_COLUMNS.map((_, at) => record.cells[at] ?? ""),
        ...kept.map(({ cell }) => cell(record)),
      ]),
    )
    return handOutReport(
      actor,
      event,
      { report: { title: of, subtitle: "", blocks: [table] }, format: "xlsx", people: [] },
      when,
    )
  }
  const words = {
    t: wordsFor(when.locale, "tasks"),
    locale: when.locale,
    zone: event.zone,
    isWorkbook: format === "xlsx",
  }
  const tables = (paper === "breakdown" ? breakdownBlocks : assignmentBlocks)(tasks, words)
  if (tables.length === 0) return refuse({ code: "nothing_to_print" })
  const note = await loadProvisionalNote(event, tasks)
  const blocks = [...note(when.locale), ...tables]
  const report = { landscape: true, blocks, title: words.t(`paper.${paper}`), subtitle: event.title }
  const people = [...new Set(tasks.flatMap(peopleOfTask))]
  return handOutReport(actor, event, { report, format: paper === "breakdown" ? format : "pdf", people }, when)
}
