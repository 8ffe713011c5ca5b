import type { Noun } from "@/lib/nouns/schema"
import { followUpTables } from "./tables"

export const followUp = {
  name: "follow-up",
  tables: followUpTables,
  personalCopy: () => import("./queries/personal-copy"),
  waiting: () => import("./queries/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  search: () => import("./queries/search"),
  personLines: () => import("./queries/person-lines"),
  jobs: () => import("./store/jobs"),
} satisfies Noun
