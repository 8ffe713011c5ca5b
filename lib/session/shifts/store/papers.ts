import type { z } from "zod"
import { eventFor } from "@/lib/core/events/queries/access"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { loadReportDigest, reportOfPages } from "@/lib/session/documents/queries/report-digest"
import { reportContents, selectPages } from "@/lib/session/documents/rules/printed/reports"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { printTasks, type TaskPaperRequest } from "@/lib/session/tasks/store/papers"
import { loadTimedDuties } from "../queries/duties"
import { loadRotaReport, loadShiftSheets } from "../queries/papers"
import type { shiftPaperInput } from "../schema"

/** `printTasks`, with people's shifts and the meetings that they staff in their notebooks. */
export const printTasksWithDuties = (
  actor: UserActor,
  input: TaskPaperRequest,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> => printTasks(actor, input, when, loadTimedDuties)

/** `replaces`: the people whose sheets are outdated. `isReplacement`: for an outdated rota. */
type ShiftPaperRequest = z.output<typeof shiftPaperInput> & {
  readonly replaces?: readonly string[]
  readonly isForArchive?: boolean
  readonly isReplacement?: boolean
}

/**
 * The rota for the wall, or a sheet for each person who has a shift. A workbook and a copy for the archive are not recorded as
 * prints. Refusals: no_such_event, nothing_to_print.
 */
export async function printShifts(
  actor: UserActor,
  { eventId, paper, format, isForArchive, isReplacement = false, ...wanted }: ShiftPaperRequest,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadTasks(actor)) return refuse({ code: "no_such_event" })
  const { event } = access
  const { locale } = when
  if (paper === "rota") {
    const rota = await loadRotaReport(event, locale, format, isReplacement)
    if (!rota) return refuse({ code: "nothing_to_print" })
    if (format === "xlsx" || isForArchive) return handOutReport(actor, event, { ...rota, format }, when)
    const contents = reportContents(await loadReportDigest(rota, format), locale, format)
    return handOutReport(actor, event, { ...rota, format, print: { kind: "rota", contents } }, when)
  }
  const sheets = await loadShiftSheets(event)
  const pages = selectPages(sheets.inLanguage(locale), locale, wanted)
  if (!pages) return refuse({ code: "nothing_to_print" })
  const { ids, contents } = pages
  const report = reportOfPages(pages, locale)
  const print = { kind: "shift-sheets", contents } as const
  return handOutReport(actor, event, { report, people: sheets.namedOn(ids), print }, when)
}
