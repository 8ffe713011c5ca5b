import type { Noun } from "@/lib/core/contracts/noun"
import { visitChecks } from "./checks"
import { visitFacts } from "./facts"
import { visitTables } from "./tables"

export const visits = {
  name: "visits",
  tables: visitTables,
  checks: [visitChecks],
  facts: visitFacts,
  // The first page of its event leads to the visit.
  mendPages: { visit: { area: "logistics", path: () => "" } },
} satisfies Noun
