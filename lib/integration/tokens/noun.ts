import type { Noun } from "@/lib/core/contracts/noun"
import { tokenTables } from "./tables"

export const tokens = {
  name: "tokens",
  tables: tokenTables,
} satisfies Noun
