import type { Noun } from "@/lib/core/contracts/noun"
import { deputyRecordTables } from "./tables"

export const deputyRecord = {
  name: "deputy-record",
  tables: deputyRecordTables,
} satisfies Noun
