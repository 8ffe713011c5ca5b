import type { EventHead } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { PrintedRecord } from "./printed"

/** The staff's working papers. They are not made from a version's seats or programme. */
export const WORK_REPORT_KINDS = ["run-script", "run-sheet", "run-awards", "rota", "shift-sheets", "notebooks"] as const
/** The reports whose prints are recorded with a hash, and are listed when they are outdated. */
export const REPORT_KINDS = ["catering", ...WORK_REPORT_KINDS] as const
export type ReportKind = (typeof REPORT_KINDS)[number]

export const isReportKind = (kind: string): kind is ReportKind => REPORT_KINDS.some((known) => known === kind)

export type ReportPrint = PrintedRecord & { readonly kind: ReportKind }

export type OutdatedReport = {
  readonly kind: ReportKind
  readonly meeting?: { readonly id: string; readonly title: string }
  /** The plan to print the caterer's list from. */
  readonly version?: "latest" | "draft"
  /** The participations whose pages of a personal report differ. */
  readonly people?: readonly string[]
}

/** Finds the outdated ones among a module's prints, of which there is at least one. `prints`: newest first. */
export type FindOutdatedReports = (
  actor: Actor,
  event: EventHead,
  prints: readonly ReportPrint[],
) => Promise<OutdatedReport[]>
