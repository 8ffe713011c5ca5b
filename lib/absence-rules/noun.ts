import type { Noun } from "@/lib/nouns/schema"
import { absenceRuleTables } from "./tables"

export const absenceRules = {
  name: "absence-rules",
  tables: absenceRuleTables,
} satisfies Noun
