import type { Noun } from "@/lib/nouns/schema"
import { lessonTables } from "./tables"

export const lessons = {
  name: "lessons",
  tables: lessonTables,
} satisfies Noun
