import { AWAY, LOSSES } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { neighbourTables } from "./tables"

export const neighbours = {
  name: "neighbours",
  tables: neighbourTables,
  changes: [
    {
      kinds: ["moved", "lengthened", "cancelled"],
      tables: "TimeRequest",
      followedBy: "lib/integration/neighbours/rules/request-state.ts",
    },
    { kinds: ["died"], tables: "NeighbourShare", followedBy: "lib/integration/neighbours/queries/busy-calendar.ts" },
    { kinds: ["died"], tables: "NeighbourName", followedBy: "lib/integration/neighbours/store/take-state.ts" },
    {
      kinds: [...AWAY, "added", "removed", "regrouped", "visitDays"],
      followedBy: "lib/integration/neighbours/queries/busy-calendar.ts",
    },
    {
      kinds: ["renamed", "reranked", "mandateLost", "relocated", "agendaChanged", "eventDays", ...LOSSES],
      tables: "JointMeeting",
      notConcerned: "Neighbours exchange only busy times, and the units of a joint meeting stay its units.",
    },
  ],
} satisfies Noun
