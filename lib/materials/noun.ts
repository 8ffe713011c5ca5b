import type { Noun } from "@/lib/nouns/schema"
import { materialChecks } from "./checks"
import { materialFacts } from "./facts"
import { materialTables } from "./tables"

export const materials = {
  name: "materials",
  tables: materialTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [materialChecks],
  facts: materialFacts,
  mendPages: { materials: { area: "materials" } },
  waiting: () => import("./queries/waiting"),
  meetingLines: () => import("./queries/meeting-lines"),
  personLines: () => import("./queries/person-lines"),
  search: () => import("./queries/search"),
  meetingState: () => import("./store/meeting-state"),
  onChange: () => import("./store/on-change"),
  coverage: () => import("./store/coverage"),
  jobs: () => import("./store/jobs"),
  archive: () => import("./store/archive"),
} satisfies Noun
