import type { Noun } from "@/lib/nouns/schema"
import { pollTables } from "./tables"

export const polls = {
  name: "polls",
  tables: pollTables,
} satisfies Noun
