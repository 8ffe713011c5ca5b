import type { Noun } from "@/lib/core/contracts/noun"
import { accountTables } from "./tables"

export const accounts = {
  name: "accounts",
  tables: accountTables,
} satisfies Noun
