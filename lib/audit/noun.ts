import type { Noun } from "@/lib/nouns/schema"
import { auditTables } from "./tables"

export const audit = {
  name: "audit",
  tables: auditTables,
} satisfies Noun
