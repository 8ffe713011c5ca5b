import type { Noun } from "@/lib/core/contracts/noun"
import { ledgerTables } from "./tables"

export const holds = {
  name: "holds",
  tables: ledgerTables,
} satisfies Noun
