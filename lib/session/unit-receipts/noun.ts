import type { Noun } from "@/lib/core/contracts/noun"
import { unitChecks } from "./checks"
import { unitFacts } from "./facts"
import { unitTables } from "./tables"

export const unitReceipts = {
  // Findings and the records of late changes carry this name.
  name: "units",
  tables: unitTables,
  checks: [unitChecks],
  facts: unitFacts,
  checkOrder: 140,
  mendPages: { units: { path: () => "notices/units" }, calls: { path: () => "notices/calls" } },
} satisfies Noun
