import type { Noun } from "@/lib/core/contracts/noun"
import { lodgingChecks } from "./checks"
import { lodgingFacts } from "./facts"
import { lodgingTables } from "./tables"

export const lodging = {
  name: "lodging",
  tables: lodgingTables,
  facts: lodgingFacts,
  checks: [lodgingChecks],
  mendPages: { lodging: { area: "logistics" }, hotelBill: { area: "logistics", path: () => "lodging/bill" } },
} satisfies Noun
