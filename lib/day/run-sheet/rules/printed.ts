import type { PrintedContents } from "@/lib/session/documents/schema/printed"
import type { ReportKind } from "@/lib/session/documents/schema/printed-reports"
import type { RunPaper } from "../schema/choices"

/** The kind under which the print log holds a paper. */
export const kindOfPaper = (paper: RunPaper): ReportKind => `run-${paper}`

/** A print's only line has its `paperMark`: the hash of the part that `script_print_outdated` compares. */
const MARK_LINE = "steps"

export const withPaperMark = (contents: PrintedContents & { kind: "seats" }, mark: string): PrintedContents => ({
  ...contents,
  seats: [[MARK_LINE, "", "", mark]],
})

export const readPaperMark = (contents: PrintedContents): string | undefined =>
  (contents.kind === "seats" && contents.seats.find(([id]) => id === MARK_LINE)?.[3]) || undefined
