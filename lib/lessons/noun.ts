import type { Noun } from "@/lib/nouns/schema"
import { lessonTables } from "./tables"

export const lessons = {
  name: "lessons",
  tables: lessonTables,
  waiting: () => import("./store/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  archive: () => import("./store/archive"),
} satisfies Noun
