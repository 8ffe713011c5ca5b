import type { Noun } from "@/lib/core/contracts/noun"
import { costChecks } from "./checks"
import { costFacts } from "./facts"
import { costTables } from "./tables"

export const costs = {
  name: "costs",
  tables: costTables,
  checks: [costChecks],
  facts: costFacts,
  mendPages: { costs: { area: "logistics" } },
} satisfies Noun
