import { AWAY, DAYS, DETAILS, GONE, LOSSES } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { dutyChecks } from "./checks"
import { dutyFacts } from "./facts"
import { dutyFaults } from "./rules/file-faults"
import { dutyTables } from "./tables"

export const duty = {
  name: "duty",
  tables: dutyTables,
  faultsInFile: dutyFaults,
  checks: [dutyChecks],
  facts: dutyFacts,
  checkOrder: 120,
  mendPages: { duty: { area: "security" } },
  changes: [
    { kinds: AWAY, answeredBy: ["shifts"] },
    { kinds: AWAY, namedBy: ["duty_rule_broken"] },
    { kinds: ["removed", "moved", "lengthened"], namedBy: ["duty_gap"] },
    { kinds: ["removed"], tables: "DutyMember", followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["added", ...DETAILS, "relocated", "cancelled", "agendaChanged", ...DAYS, ...LOSSES],
      notConcerned:
        "A shift has its own time and its holder, and only the times of meetings say how long duty must be kept.",
    },
  ],
} satisfies Noun
