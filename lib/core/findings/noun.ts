import type { Noun } from "@/lib/core/contracts/noun"
import { findingTables } from "./tables"

export const findings = {
  name: "findings",
  tables: findingTables,
} satisfies Noun
