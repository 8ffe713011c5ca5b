import type { Noun } from "@/lib/nouns/schema"
import { directoryTables } from "./tables"

export const directory = {
  name: "directory",
  tables: directoryTables,
} satisfies Noun
