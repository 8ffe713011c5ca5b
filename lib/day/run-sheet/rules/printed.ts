import type { ReportKind } from "@/lib/session/documents/schema/printed-reports"
import type { RunPaper } from "../schema/choices"

/** The kind under which the print log holds a paper. */
export const kindOfPaper = (paper: RunPaper): ReportKind => `run-${paper}`
