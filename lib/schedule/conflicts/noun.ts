import type { Noun } from "@/lib/core/contracts/noun"
import { conflictChecks, courseChecks, mealChecks } from "./checks"
import { conflictFacts } from "./facts"
import { conflictTables } from "./tables"

export const conflicts = {
  name: "conflicts",
  tables: conflictTables,
  checks: [conflictChecks, mealChecks, courseChecks],
  facts: conflictFacts,
  checkOrder: 10,
  mendPages: { schedule: { path: () => "schedule#conflicts" } },
} satisfies Noun
