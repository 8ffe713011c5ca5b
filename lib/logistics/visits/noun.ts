import { GONE, OF_FLEET, OF_HALL } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { visitChecks } from "./checks"
import { visitFacts } from "./facts"
import { visitTables } from "./tables"

export const visits = {
  name: "visits",
  tables: visitTables,
  checks: [visitChecks],
  facts: visitFacts,
  // The first page of its event leads to the visit.
  mendPages: { visit: { area: "logistics", path: () => "" } },
  changes: [
    {
      kinds: ["replaced", "added", "removed", "renamed"],
      tables: "VisitAttendee",
      followedBy: "lib/logistics/visits/store/people.ts",
    },
    { kinds: ["added"], namedBy: ["visit_beyond_letter", "visit_outgrew_approval"] },
    { kinds: GONE, namedBy: ["visit_person_gone"] },
    { kinds: ["moved", "lengthened"], namedBy: ["visit_host_busy"] },
    { kinds: ["visitDays"], followedBy: "lib/logistics/visits/store/days.ts" },
    { kinds: OF_FLEET, followedBy: "lib/cars/cars/rules/moves.ts" },
    { kinds: ["absent"], notConcerned: "A visit takes no leave, and whoever does not come is taken off it." },
    {
      kinds: ["regrouped", "reranked", "relocated", "cancelled", "agendaChanged", "eventDays", ...OF_HALL],
      notConcerned: "A visit has no delegations, ranks or meetings, and its places are only words.",
    },
  ],
} satisfies Noun
