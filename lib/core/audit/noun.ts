import type { Noun } from "@/lib/core/contracts/noun"
import { auditTables } from "./tables"

export const audit = {
  name: "audit",
  tables: auditTables,
} satisfies Noun
