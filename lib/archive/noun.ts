import type { Noun } from "@/lib/nouns/schema"
import { archiveTables } from "./tables"

export const archive = {
  name: "archive",
  tables: archiveTables,
  waiting: () => import("./queries/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  search: () => import("./queries/search"),
} satisfies Noun
