import { AWAY, DAYS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { unitChecks } from "./checks"
import { unitFacts } from "./facts"
import { unitTables } from "./tables"

export const unitReceipts = {
  // Findings and the records of late changes carry this name.
  name: "units",
  tables: unitTables,
  checks: [unitChecks],
  facts: unitFacts,
  checkOrder: 140,
  mendPages: { units: { path: () => "notices/units" }, calls: { path: () => "notices/calls" } },
  changes: [
    { kinds: [...AWAY, "regrouped"], tables: "UnitAgent", answeredBy: ["agents"] },
    { kinds: AWAY, tables: "UnitReply", namedBy: ["answers_disagree"] },
    { kinds: ["added", "removed", "regrouped"], namedBy: ["unit_reply_short", "unit_without_liaison"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["renamed", "reranked", ...OF_MEETING, ...DAYS, ...LOSSES],
      notConcerned: "A unit replies for its people and the whole event, and names no rank, meeting, room or car.",
    },
  ],
} satisfies Noun
