import type { Noun } from "@/lib/nouns/schema"
import { recorderChecks, runSheetChecks } from "./checks"
import { runSheetFacts } from "./facts"
import { runSheetTables } from "./tables"

export const runSheet = {
  name: "run-sheet",
  meetingLines: () => import("./queries/meeting-lines"),
  tables: runSheetTables,
  checks: [runSheetChecks, recorderChecks],
  facts: runSheetFacts,
  checkOrder: 110,
  mendPages: { runSheet: { path: ({ meetingId }) => `run-sheets/${meetingId}`, area: "script" } },
  meetingState: () => import("./store/meeting-state"),
  personLines: () => import("./queries/person-lines"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
