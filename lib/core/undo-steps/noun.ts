import type { Noun } from "@/lib/core/contracts/noun"
import { undoStepTables } from "./tables"

export const undoSteps = {
  name: "undo-steps",
  tables: undoStepTables,
} satisfies Noun
