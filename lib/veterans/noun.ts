import type { Noun } from "@/lib/nouns/schema"
import { deathChecks } from "./checks"
import { deathFacts } from "./facts"
import { veteranTables } from "./tables"

export const veterans = {
  name: "veterans",
  tables: veteranTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [deathChecks],
  facts: { ...deathFacts, installation: () => import("./queries/dead-on-list") },
  waiting: () => import("./queries/waiting"),
  search: () => import("./queries/search"),
  personLines: () => import("./queries/person-lines"),
  jobs: () => import("./store/jobs"),
} satisfies Noun
