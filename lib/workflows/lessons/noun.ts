import type { Noun } from "@/lib/core/contracts/noun"
import { lessonTables } from "./tables"

export const lessons = {
  name: "lessons",
  tables: lessonTables,
} satisfies Noun
