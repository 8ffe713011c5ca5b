import { deadBefore } from "@/lib/core/directory/queries/deaths"
import { formatOfPrint, reportDigest } from "../rules/printed/reports"
import type { PrintedRecord } from "../schema/printed"
import type { ReportFormat, ReportPaper } from "../schema/report"

/** A report with the participation ids of those it names. */
export type NamingReport = { readonly report: ReportPaper; readonly people: readonly string[] }

/** The hash of a report as `handOutReport` prints it today. */
export const loadReportDigest = async ({ report, people }: NamingReport, format: ReportFormat): Promise<string> =>
  reportDigest(report, format, [...(await deadBefore(people)).values()].sort())

/** True unless this print is known to have today's report. False if there is nothing to print. */
export async function isReportOutdated(print: PrintedRecord, today: NamingReport | null): Promise<boolean> {
  const digest = print.contents?.kind === "seats" ? print.contents.digest : undefined
  return today !== null && digest !== (await loadReportDigest(today, formatOfPrint(print)))
}
