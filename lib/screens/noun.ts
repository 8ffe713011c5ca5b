import type { Noun } from "@/lib/nouns/schema"
import { screenTables } from "./tables"

export const screens = {
  name: "screens",
  tables: screenTables,
} satisfies Noun
