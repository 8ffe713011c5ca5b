import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { incidentChecks } from "./checks"
import { incidentFacts } from "./facts"
import { incidentTables } from "./tables"

export const incidents = {
  name: "incidents",
  tables: incidentTables,
  checks: [incidentChecks],
  facts: incidentFacts,
  checkOrder: 130,
  mendPages: { incidents: { area: "security" } },
  changes: [
    { kinds: AWAY, tables: "ContingencyPlan", answeredBy: ["plans"] },
    { kinds: ["removed"], namedBy: ["contingency_without_owner", "contingency_without_backup"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["added", ...DETAILS, ...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned:
        "A contingency plan holds for the whole event, and only its owner and their backup are tied to the list.",
    },
  ],
} satisfies Noun
