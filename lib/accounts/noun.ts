import type { Noun } from "@/lib/nouns/schema"
import { accountTables } from "./tables"

export const accounts = {
  name: "accounts",
  tables: accountTables,
} satisfies Noun
