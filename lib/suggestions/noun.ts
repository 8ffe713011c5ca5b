import type { Noun } from "@/lib/nouns/schema"
import { suggestionTables } from "./tables"

export const suggestions = {
  name: "suggestions",
  tables: suggestionTables,
  personalCopy: () => import("./queries/personal-copy"),
  waiting: () => import("./queries/waiting"),
  search: () => import("./queries/search"),
  personLines: () => import("./queries/person-lines"),
  archive: () => import("./store/archive"),
  jobs: () => import("./store/jobs"),
} satisfies Noun
