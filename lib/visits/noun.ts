import type { Noun } from "@/lib/nouns/schema"
import { visitChecks } from "./checks"
import { visitFacts } from "./facts"
import { visitTables } from "./tables"

export const visits = {
  name: "visits",
  tables: visitTables,
  waiting: () => import("./queries/waiting"),
  calendar: () => import("./queries/calendar"),
  search: () => import("./queries/search"),
  checks: [visitChecks],
  facts: { ...visitFacts, installation: () => import("./queries/surroundings") },
  // The first page of its event leads to the visit.
  mendPages: { visit: { area: "logistics", path: () => "" } },
  personLines: () => import("./queries/person-lines"),
  archive: () => import("./store/archive"),
} satisfies Noun
