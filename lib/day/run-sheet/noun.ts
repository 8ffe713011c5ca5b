import type { Noun } from "@/lib/core/contracts/noun"
import { recorderChecks, runSheetChecks } from "./checks"
import { runSheetFacts } from "./facts"
import { runSheetTables } from "./tables"

export const runSheet = {
  name: "run-sheet",
  tables: runSheetTables,
  checks: [runSheetChecks, recorderChecks],
  facts: runSheetFacts,
  checkOrder: 110,
  mendPages: { runSheet: { path: ({ meetingId }) => `run-sheets/${meetingId}`, area: "script" } },
} satisfies Noun
