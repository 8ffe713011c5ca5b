import type { Noun } from "@/lib/core/contracts/noun"
import { suggestionTables } from "./tables"

export const suggestions = {
  name: "suggestions",
  tables: suggestionTables,
} satisfies Noun
