import { isReportOutdated } from "@/lib/session/documents/queries/report-digest"
import { findOutdatedPages, localeOfPrint } from "@/lib/session/documents/rules/printed/reports"
import type { FindOutdatedReports } from "@/lib/session/documents/schema/printed-reports"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { loadNotebooks } from "@/lib/session/tasks/queries/notebooks"
import { taskPageData } from "@/lib/session/tasks/queries/tasks"
import { loadTimedDuties } from "./duties"
import { loadRotaReport, loadShiftSheets } from "./papers"

export const findOutdatedRota: FindOutdatedReports = async (actor, event, [print]) => {
  if (!print || !mayReadTasks(actor)) return []
  const today = await loadRotaReport(event, localeOfPrint(print), "pdf", true)
  return today && (await isReportOutdated(print, today)) ? [{ kind: "rota" }] : []
}

export const findOutdatedShiftSheets: FindOutdatedReports = async (actor, event, prints) => {
  if (!mayReadTasks(actor)) return []
  const { inLanguage } = await loadShiftSheets(event)
  return findOutdatedPages("shift-sheets", prints, (print) => inLanguage(localeOfPrint(print)))
}

/** A notebook leaves out duties that are over. It is compared as of its time of printing, so that time alone outdates none. */
export const findOutdatedNotebooks: FindOutdatedReports = async (actor, event, prints) => {
  if (!mayReadTasks(actor)) return []
  const [{ tasks }, dutiesAt] = await Promise.all([taskPageData(event.id), loadTimedDuties(event.id)])
  const { at } = await loadNotebooks(event, tasks, dutiesAt)
  return findOutdatedPages("notebooks", prints, (print) => at({ now: print.createdAt, locale: localeOfPrint(print) }))
}
