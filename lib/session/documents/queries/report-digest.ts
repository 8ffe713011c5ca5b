import { deadBefore } from "@/lib/core/directory/queries/deaths"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { formatOfPrint, reportDigest } from "../rules/printed/reports"
import type { PrintedRecord } from "../schema/printed"
import type { ReportFormat, ReportPaper } from "../schema/report"

/** A report with the participation ids of those it names. */
export type NamingReport = { readonly report: ReportPaper; readonly people: readonly string[] }

/** The hash of a report as `handOutReport` prints it today. */
export const loadReportDigest = async ({ report, people }: NamingReport, format: ReportFormat): Promise<string> =>
  reportDigest(report, format, [...(await deadBefore(people)).values()].sort())

/** The paper that replaces a printed report of which nothing is left. */
export const emptyReport = (title: string, locale: Locale): NamingReport => ({
  report: { title, subtitle: "", blocks: [{ kind: "text", text: wordsFor(locale, "documents")("nothingLeft") }] },
  people: [],
})

/** The selected pages, or else the paper that says that nobody has any. */
export const reportOfPages = (
  { ids, report }: { ids: readonly string[]; report: ReportPaper },
  locale: Locale,
): ReportPaper => (ids.length > 0 ? report : emptyReport(report.title, locale).report)

/** True unless this print is known to have today's report. */
export async function isReportOutdated(print: PrintedRecord, today: NamingReport): Promise<boolean> {
  const digest = print.contents?.kind === "seats" ? print.contents.digest : undefined
  return digest !== (await loadReportDigest(today, formatOfPrint(print)))
}
