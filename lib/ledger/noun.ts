import type { Noun } from "@/lib/nouns/schema"
import { ledgerTables } from "./tables"

export const ledger = {
  name: "ledger",
  tables: ledgerTables,
} satisfies Noun
