import type { Noun } from "@/lib/core/contracts/noun"
import { materialChecks } from "./checks"
import { materialFacts } from "./facts"
import { materialTables } from "./tables"

export const materials = {
  name: "materials",
  tables: materialTables,
  checks: [materialChecks],
  facts: materialFacts,
  mendPages: { materials: { area: "materials" } },
} satisfies Noun
