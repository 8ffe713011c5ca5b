import type { Noun } from "@/lib/nouns/schema"
import { costChecks } from "./checks"
import { costFacts } from "./facts"
import { costTables } from "./tables"

export const costs = {
  name: "costs",
  tables: costTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [costChecks],
  facts: { ...costFacts, installation: () => import("./queries/quotas") },
  mendPages: { costs: { area: "logistics" } },
  archive: () => import("./store/archive"),
} satisfies Noun
