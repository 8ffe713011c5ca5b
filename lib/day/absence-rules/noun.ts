import { AWAY, DAYS, DETAILS, GONE, LOSSES, OF_MEETING } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { absenceRuleTables } from "./tables"

export const absenceRules = {
  name: "absence-rules",
  tables: absenceRuleTables,
  changes: [
    { kinds: AWAY, followedBy: "lib/day/absence-rules/rules/from-registers.ts" },
    {
      kinds: ["added", "removed", ...DETAILS, ...GONE, ...OF_MEETING, ...DAYS, ...LOSSES],
      tables: "EnteredAttendance AbsenceDecision",
      notConcerned: "They record who attended and what was decided, which no later change alters.",
    },
  ],
} satisfies Noun
