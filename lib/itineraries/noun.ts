import type { Noun } from "@/lib/nouns/schema"
import { itineraryTables } from "./tables"

export const itineraries = {
  name: "itineraries",
  tables: itineraryTables,
} satisfies Noun
