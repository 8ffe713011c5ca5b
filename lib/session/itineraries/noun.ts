import type { Noun } from "@/lib/core/contracts/noun"
import { itineraryTables } from "./tables"

export const itineraries = {
  name: "itineraries",
  tables: itineraryTables,
} satisfies Noun
