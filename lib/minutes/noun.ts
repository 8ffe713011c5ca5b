import type { Noun } from "@/lib/nouns/schema"
import { minutesTables } from "./tables"

export const minutes = {
  name: "minutes",
  tables: minutesTables,
  waiting: () => import("./queries/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  personLines: () => import("./queries/person-lines"),
  search: () => import("./queries/search"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
