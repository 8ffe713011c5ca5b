import type { Noun } from "@/lib/nouns/schema"
import { archiveTables } from "./tables"

export const archive = {
  name: "archive",
  tables: archiveTables,
} satisfies Noun
