import type { Noun } from "@/lib/nouns/schema"
import { tokenTables } from "./tables"

export const tokens = {
  name: "tokens",
  tables: tokenTables,
} satisfies Noun
