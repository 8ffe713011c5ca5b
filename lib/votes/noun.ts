import type { Noun } from "@/lib/nouns/schema"
import { voteTables } from "./tables"

export const votes = {
  name: "votes",
  meetingLines: () => import("./queries/meeting-lines"),
  tables: voteTables,
  waiting: () => import("./queries/waiting"),
  personalCopy: () => import("./queries/personal-copy"),
  meetingState: () => import("./store/meeting-state"),
  personLines: () => import("./store/person-lines"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
