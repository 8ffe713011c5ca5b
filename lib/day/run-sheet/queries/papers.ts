import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { emptyReport, isReportOutdated, type NamingReport } from "@/lib/session/documents/queries/report-digest"
import { localeOfPrint, newestPrints } from "@/lib/session/documents/rules/printed/reports"
import type { FindOutdatedReports, OutdatedReport } from "@/lib/session/documents/schema/printed-reports"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { peopleOfSheet } from "../rules/edit"
import { type SheetContext, shownSteps } from "../rules/fields"
import { asPaperGap, scriptGaps } from "../rules/gaps"
import { paperLead, runPaperBlocks } from "../rules/papers"
import { kindOfPaper } from "../rules/printed"
import type { RunContent } from "../schema"
import { RUN_PAPERS, type RunPaper } from "../schema/choices"
import { sheetWithContext } from "./sheets"

/** A paper of a run sheet. A script begins with its gaps. Null if nothing would be on it. */
export function buildRunPaper(
  paper: RunPaper,
  sheet: RunContent,
  context: SheetContext,
  locale: Locale,
  isReplacement: boolean,
): NamingReport | null {
  const t = wordsFor(locale, "live")
  const blocks = runPaperBlocks(paper, sheet, context, t, locale)
  const title = `${context.meeting.title} ${t(`papers.${paper}`)}`
  if (blocks.length === 0) return isReplacement ? emptyReport(title, locale) : null
  const gaps = (paper === "script" ? scriptGaps(sheet, context) : []).map((gap) =>
    asPaperGap(gap, context, wordsFor(locale, "runSheet"), locale),
  )
  const report = {
    blocks,
    gaps,
    title,
    subtitle: paperLead(sheet, context, t, locale),
    landscape: paper === "sheet",
  }
  const people = [...new Set([...peopleOfSheet(sheet), ...shownSteps(sheet, context).flatMap(({ whoIds }) => whoIds)])]
  return { report, people }
}

export const findOutdatedRunPapers: FindOutdatedReports = async (actor, event, prints) => {
  if (!mayReadTasks(actor)) return []
  const outdated: OutdatedReport[] = []
  for (const [meetingId, own] of groupedBy(newestPrints(prints), (print) => print.meetingId)) {
    const found = meetingId === null ? null : await sheetWithContext(event, meetingId)
    if (!found?.sheet || found.context.meeting.cancelled) continue
    const { id, title } = found.context.meeting
    for (const paper of RUN_PAPERS) {
      const print = own.find(({ kind }) => kind === kindOfPaper(paper))
      const today = print && buildRunPaper(paper, found.sheet, found.context, localeOfPrint(print), true)
      if (today && (await isReportOutdated(print, today))) outdated.push({ kind: print.kind, meeting: { id, title } })
    }
  }
  return outdated
}
