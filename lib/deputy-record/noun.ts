import type { Noun } from "@/lib/nouns/schema"
import { deputyRecordTables } from "./tables"

export const deputyRecord = {
  name: "deputy-record",
  tables: deputyRecordTables,
} satisfies Noun
