import { AWAY, GONE, OF_FLEET, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { wordingChecks } from "./checks"
import { proofreadingFacts } from "./facts"
import { proofreadingTables } from "./tables"

export const proofreading = {
  name: "proofreading",
  tables: proofreadingTables,
  checks: [wordingChecks],
  facts: proofreadingFacts,
  checkOrder: 60,
  mendPages: { wordings: { path: () => "readiness/wordings" } },
  changes: [
    { kinds: [...AWAY, "added", "removed", "renamed"], namedBy: ["name_misspelt", "post_wrong", "headcount_wrong"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: [...PLACED, "eventDays", "roomLost"],
      tables: "Wording",
      namedBy: ["date_wrong", "time_wrong", "place_wrong"],
    },
    { kinds: ["agendaChanged"], namedBy: ["item_not_in_script"] },
    { kinds: ["cancelled"], followedBy: "lib/session/proofreading/checks.ts" },
    {
      kinds: ["regrouped", "reranked", "visitDays", "seatLost", ...OF_FLEET],
      notConcerned: "No text is compared with delegations, ranks, seats, visits or cars.",
    },
  ],
} satisfies Noun
