import type { Noun } from "@/lib/nouns/schema"
import { dutyChecks } from "./checks"
import { dutyFacts } from "./facts"
import { dutyTables } from "./tables"

export const duty = {
  name: "duty",
  tables: dutyTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [dutyChecks],
  facts: { ...dutyFacts, installation: () => import("./queries") },
  checkOrder: 120,
  mendPages: { duty: { area: "security" } },
  jobs: () => import("./store/jobs"),
  waiting: () => import("./queries/waiting"),
  personLines: () => import("./store/person-lines"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
