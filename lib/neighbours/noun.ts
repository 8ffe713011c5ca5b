import type { Noun } from "@/lib/nouns/schema"
import { neighbourTables } from "./tables"

export const neighbours = {
  name: "neighbours",
  tables: neighbourTables,
  personalCopy: () => import("./queries/personal-copy"),
  waiting: () => import("./queries/waiting"),
  calendar: () => import("./queries/calendar"),
  meetingLines: () => import("./queries/meeting-lines"),
  jobs: () => import("./store/jobs"),
} satisfies Noun
