import type { Module } from "./scan"

const REVISION = "the newest entry serves as a revision"
const UNDO = "finds the edits that stand in the way of an undo"

/** The files outside lib/core/audit that may read the audit log, each with its reason. Entries expire and are erased, so state is a column. */
export const AUDIT_READERS: Readonly<Record<string, string>> = {
  "lib/core/meetings/queries/revision.ts": REVISION,
  "lib/day/attendance/queries/roll.ts": REVISION,
  "lib/platform/auth.ts": REVISION,
  "lib/seating/queries/revision.ts": REVISION,
  "lib/workflows/readiness/queries/stream.ts": REVISION,

  "lib/cars/cars/store/turn-rides.ts": UNDO,
  "lib/core/undo-steps/queries/later.ts": UNDO,
  "lib/workflows/undo/store/blocker.ts": UNDO,
  "lib/workflows/undo/queries/imports.ts": "history: describes past imports",
  "lib/workflows/undo/store/turn-rows.ts": "logs a step's entries again when it is undone or redone",
  "lib/seating/store/move.ts": "history: a refusal names the colleague whose edit took the seat",
  "lib/workflows/publishing/queries/check-turned-off.ts": "history: says who turned off the second check, and when",
  "lib/workflows/review/queries/recipients.ts": "history: who has replied between a preview and its press",

  "lib/veterans/queries/pages.ts": "disclosures: who has read a health note",
  "lib/workflows/privacy/queries/hand-outs.ts": "disclosures: the files that named a person",
  "lib/workflows/privacy/queries/traces.ts": "finds what the log itself holds about people",
  "lib/workflows/privacy/store/erase-audit.ts": "erases a person from the log",

  "lib/cli/demo/unfinished.ts": "history: a demo to which anybody has ever signed in is not emptied",
  "lib/cli/doctor.ts": "checks that the log is sealed",
  "lib/cli/repair-times/history.ts": "history: works out when shifted times were written",
  "lib/cli/restore-known.ts": "history: what has happened since the backup that is restored",

  "lib/schedule/arrangement/queries/last-applied.ts": "state, still to be moved: what undoes the last arrangement",
  "lib/workflows/late-change/queries/progress.ts":
    "state, still to be moved: whether a late change's papers are printed",
}

const READS = /\bauditEntry\s*\.(?:find|count|aggregate|groupBy)|\b(?:FROM|JOIN)\s+"AuditEntry"/

/** The files outside lib/core/audit that query the audit log. */
export const readingAuditLog = (modules: readonly Module[]): string[] =>
  modules
    .filter(({ file, source }) => !file.startsWith("lib/core/audit/") && READS.test(source))
    .map(({ file }) => file)
