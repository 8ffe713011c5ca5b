import type { Noun } from "@/lib/core/contracts/noun"
import { deathChecks } from "./checks"
import { deathFacts } from "./facts"
import { veteranTables } from "./tables"

export const veterans = {
  name: "veterans",
  tables: veteranTables,
  checks: [deathChecks],
  facts: deathFacts,
} satisfies Noun
