import { AWAY, DAYS, DETAILS, GONE, LOSSES, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { shiftChecks } from "./checks"
import { shiftFacts } from "./facts"
import { shiftTables } from "./tables"

export const shifts = {
  name: "shifts",
  tables: shiftTables,
  checks: [shiftChecks],
  facts: shiftFacts,
  checkOrder: 85,
  changes: [
    { kinds: AWAY, tables: "ShiftHolder", answeredBy: ["places"] },
    { kinds: ["moved", "relocated"], answeredBy: ["hours"] },
    { kinds: [...PLACED, "cancelled"], tables: "DutyShift", followedBy: "lib/session/shifts/store/write.ts" },
    { kinds: AWAY, tables: "DutyShift", followedBy: "lib/day/duty/store/on-change.ts" },
    { kinds: [...AWAY, ...PLACED, "agendaChanged"], namedBy: ["shift_conflict"] },
    { kinds: ["removed"], tables: "ShiftHelper DutyLeave", followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["added", ...DETAILS, ...DAYS, ...LOSSES],
      notConcerned: "A shift has its own hours and place, or those of the meeting that it follows.",
    },
  ],
} satisfies Noun
