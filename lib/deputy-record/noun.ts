import type { Noun } from "@/lib/nouns/schema"
import { deputyRecordTables } from "./tables"

export const deputyRecord = {
  name: "deputy-record",
  tables: deputyRecordTables,
  waiting: () => import("./queries/waiting"),
  personLines: () => import("./queries/person-lines"),
} satisfies Noun
