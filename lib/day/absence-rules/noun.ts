import type { Noun } from "@/lib/core/contracts/noun"
import { absenceRuleTables } from "./tables"

export const absenceRules = {
  name: "absence-rules",
  tables: absenceRuleTables,
} satisfies Noun
