import type { Noun } from "@/lib/nouns/schema"
import { yearTables } from "./tables"

export const year = {
  name: "year",
  tables: yearTables,
} satisfies Noun
