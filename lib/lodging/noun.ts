import type { Noun } from "@/lib/nouns/schema"
import { lodgingChecks } from "./checks"
import { lodgingFacts } from "./facts"
import { lodgingTables } from "./tables"

export const lodging = {
  name: "lodging",
  tables: lodgingTables,
  personalCopy: () => import("./queries/personal-copy"),
  facts: { ...lodgingFacts, installation: () => import("./queries/lodging") },
  checks: [lodgingChecks],
  mendPages: { lodging: { area: "logistics" }, hotelBill: { area: "logistics", path: () => "lodging/bill" } },
  waiting: () => import("./queries/waiting"),
  search: () => import("./queries/search"),
  personLines: () => import("./store/person-lines"),
  onChange: () => import("./store/on-change"),
  coverage: () => import("./store/coverage"),
  handbook: () => import("./queries/handbook"),
  archive: () => import("./store/archive"),
} satisfies Noun
