import type { Noun } from "@/lib/core/contracts/noun"
import { incidentChecks } from "./checks"
import { incidentFacts } from "./facts"
import { incidentTables } from "./tables"

export const incidents = {
  name: "incidents",
  tables: incidentTables,
  checks: [incidentChecks],
  facts: incidentFacts,
  checkOrder: 130,
  mendPages: { incidents: { area: "security" } },
} satisfies Noun
