import type { z } from "zod"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { provisionalYearsOf } from "@/lib/core/events/rules/lead-time"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { UserActor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { reportTable } from "@/lib/session/documents/rules/report"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { type CardList, loadCardLists } from "../queries/card-list"
import { listCardLines } from "../queries/card-news"
import { loadPublishedToDo } from "../queries/own-sheet"
import { staffChoices } from "../queries/staff"
import { tasksFor } from "../queries/tasks"
import { taskTemplates } from "../queries/templates"
import { assignmentBlocks, breakdownBlocks, notebookBlocks, type TimedDuty } from "../rules/papers"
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

/**
 * The papers of tasks, and a template as a workbook to edit. `loadDuties`: what notebooks hold beside tasks.
 * Refusals: no_such_event, nothing_to_print.
 */
export async function printTasks(
  actor: UserActor,
  { eventId, paper, of, format }: z.output<typeof taskPaperInput>,
  when: PrintMoment,
  loadDuties?: (eventId: string, when: PrintMoment) => Promise<TimedDuty[]>,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await tasksFor(actor, eventId)
  if (!found) return refuse({ code: "no_such_event" })
  const { event, tasks } = found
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
  const cards = paper === "notebook" ? await loadCardLists(eventId, tasks) : new Map<string, CardList>()
  const duties = (paper === "notebook" && (await loadDuties?.(eventId, when))) || []
  const people = [...new Set([...tasks.flatMap(peopleOfTask), ...duties.flatMap(({ ids }) => ids)])]
  const layout =
    paper === "notebook"
      ? ({
          size: "a5",
          blocks: notebookBlocks(
            (await staffChoices(eventId, people)).leaders.filter(({ id }) => of === "" || id === of),
            {
              tasks: await loadPublishedToDo(eventId),
              duties,
              cardLines: new Map(Array.from(cards, ([id, list]) => [id, listCardLines(list, when.locale)])),
            },
            words,
          ),
        } as const)
      : { landscape: true, blocks: (paper === "breakdown" ? breakdownBlocks : assignmentBlocks)(tasks, words) }
  if (layout.blocks.length === 0) return refuse({ code: "nothing_to_print" })
  const years = provisionalYearsOf(tasks, await leadContextOf(event))
  const text = wordsFor(when.locale, "holidays")("provisional", { years: listed(years, when.locale) })
  const blocks = years.length > 0 ? [{ kind: "text", text } as const, ...layout.blocks] : layout.blocks
  const report = { ...layout, blocks, title: words.t(`paper.${paper}`), subtitle: event.title }
  const printed = await handOutReport(
    actor,
    event,
    { report, format: paper === "breakdown" ? format : "pdf", people },
    when,
  )
  if (printed.ok) await markPrinted(tasks.filter(({ id, ownerId }) => cards.has(id) && [ownerId, ""].includes(of)))
  return printed
}
