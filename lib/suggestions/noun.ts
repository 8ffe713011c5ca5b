import type { Noun } from "@/lib/nouns/schema"
import { suggestionTables } from "./tables"

export const suggestions = {
  name: "suggestions",
  tables: suggestionTables,
} satisfies Noun
