import type { z } from "zod"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { provisionalYearsOf } from "@/lib/core/events/rules/lead-time"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { UserActor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { tasksFor } from "../queries/tasks"
import { taskTemplates } from "../queries/templates"
import { assignmentBlocks, breakdownBlocks, notebookBlocks } from "../rules/papers"
import { peopleOfTask } from "../rules/task"
import { TEMPLATE_COLUMNS, templateWords } from "../rules/template-table"
import type { taskPaperInput } from "../schema"

/** The papers of tasks, and a template as a workbook to edit. Refusals: no_such_event, nothing_to_print. */
export async function printTasks(
  actor: UserActor,
  { eventId, paper, of, format }: z.output<typeof taskPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await tasksFor(actor, eventId)
  if (!found) return refuse({ code: "no_such_event" })
  const { event, tasks, staff } = found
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
  const layout =
    paper === "notebook"
      ? ({
          size: "a5",
          blocks: notebookBlocks(
            tasks,
            staff
              .filter(({ id }) => of === "" || id === of)
              .map(({ id, name, unit }) => ({ id, name, groupName: unit })),
            words,
          ),
        } as const)
      : { landscape: true, blocks: (paper === "breakdown" ? breakdownBlocks : assignmentBlocks)(tasks, words) }
  if (layout.blocks.length === 0) return refuse({ code: "nothing_to_print" })
  const years = provisionalYearsOf(tasks, await leadContextOf(event))
  const text = wordsFor(when.locale, "holidays")("provisional", { years: listed(years, when.locale) })
  const blocks = years.length > 0 ? [{ kind: "text", text } as const, ...layout.blocks] : layout.blocks
  const report = { ...layout, blocks, title: words.t(`paper.${paper}`), subtitle: event.title }
  return handOutReport(
    actor,
    event,
    { report, format: paper === "breakdown" ? format : "pdf", people: [...new Set(tasks.flatMap(peopleOfTask))] },
    when,
  )
}
