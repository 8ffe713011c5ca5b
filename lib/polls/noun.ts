import type { Noun } from "@/lib/nouns/schema"
import { pollTables } from "./tables"

export const polls = {
  name: "polls",
  tables: pollTables,
  meetingLines: () => import("./queries/meeting-lines"),
  meetingState: () => import("./store/meeting-state"),
  waiting: () => import("./queries/waiting"),
  archive: () => import("./store/archive"),
} satisfies Noun
