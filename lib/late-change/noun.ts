import type { Noun } from "@/lib/nouns/schema"
import { lateChangeTables } from "./tables"

export const lateChange = {
  name: "late-change",
  tables: lateChangeTables,
} satisfies Noun
