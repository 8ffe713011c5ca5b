import type { Noun } from "@/lib/nouns/schema"
import { followUpTables } from "./tables"

export const followUp = {
  name: "follow-up",
  tables: followUpTables,
} satisfies Noun
