import type { Noun } from "@/lib/core/contracts/noun"
import { ledgerTables } from "./tables"

export const ledger = {
  name: "ledger",
  tables: ledgerTables,
} satisfies Noun
