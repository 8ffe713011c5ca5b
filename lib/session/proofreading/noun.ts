import type { Noun } from "@/lib/core/contracts/noun"
import { wordingChecks } from "./checks"
import { proofreadingFacts } from "./facts"
import { proofreadingTables } from "./tables"

export const proofreading = {
  name: "proofreading",
  tables: proofreadingTables,
  checks: [wordingChecks],
  facts: proofreadingFacts,
  checkOrder: 60,
  mendPages: { wordings: { path: () => "readiness/wordings" } },
} satisfies Noun
