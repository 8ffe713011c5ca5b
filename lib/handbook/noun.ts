import type { Noun } from "@/lib/nouns/schema"
import { handbookTables } from "./tables"

export const handbook = {
  name: "handbook",
  tables: handbookTables,
} satisfies Noun
