import type { Noun } from "@/lib/nouns/schema"
import { deathChecks } from "./checks"
import { deathFacts } from "./facts"
import { veteranTables } from "./tables"

export const veterans = {
  name: "veterans",
  tables: veteranTables,
  checks: [deathChecks],
  facts: deathFacts,
} satisfies Noun
