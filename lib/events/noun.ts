import type { Noun } from "@/lib/nouns/schema"
import { eventTables } from "./tables"

export const events = {
  name: "events",
  tables: eventTables,
} satisfies Noun
