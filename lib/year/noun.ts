import type { Noun } from "@/lib/nouns/schema"
import { yearTables } from "./tables"

export const year = {
  name: "year",
  tables: yearTables,
  waiting: () => import("./queries/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  search: () => import("./queries/search"),
} satisfies Noun
