import { AWAY, DETAILS, GONE, LOSSES, OF_MEETING, OF_PERSON } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { costChecks } from "./checks"
import { costFacts } from "./facts"
import { costTables } from "./tables"

export const costs = {
  name: "costs",
  tables: costTables,
  checks: [costChecks],
  facts: costFacts,
  mendPages: { costs: { area: "logistics" } },
  changes: [
    {
      kinds: [...AWAY, "added", "removed", "eventDays"],
      tables: "SubsidyClaim",
      followedBy: "lib/logistics/costs/rules/days.ts",
    },
    {
      kinds: ["added", "eventDays"],
      namedBy: ["budget_over_quota", "meeting_larger_than_class", "meeting_longer_than_class"],
    },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    { kinds: ["visitDays"], followedBy: "lib/logistics/visits/rules/costs.ts" },
    { kinds: OF_PERSON, tables: "CostLine", notConcerned: "It records what was signed, which no later change alters." },
    {
      kinds: [...DETAILS, ...OF_MEETING, ...LOSSES],
      notConcerned: "Costs are worked out from people, days, beds and meals, and change only with these.",
    },
  ],
} satisfies Noun
