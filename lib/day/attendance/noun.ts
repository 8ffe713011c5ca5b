import { AT_THE_DESK, AWAY, DAYS, GONE, OF_FLEET, OF_MEETING, OF_PERSON } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { attendanceChecks } from "./checks"
import { attendanceFacts } from "./facts"
import { attendanceTables } from "./tables"

export const attendance = {
  name: "attendance",
  tables: attendanceTables,
  checks: [attendanceChecks],
  facts: attendanceFacts,
  checkOrder: 100,
  mendPages: {
    attendance: { path: ({ meetingId }) => `attendance/${meetingId}` },
    badges: { path: () => "attendance/devices" },
  },
  changes: [
    { kinds: AT_THE_DESK, answeredBy: ["lists"] },
    { kinds: AWAY, answeredBy: ["quorum"] },
    { kinds: [...AWAY, "removed", ...GONE], namedBy: ["quorum_at_risk"] },
    { kinds: GONE, tables: "MandateChange", followedBy: "lib/core/presence/queries/mandates.ts" },
    { kinds: ["replaced", "added", "regrouped", "renamed"], tables: "PrintedBadge", namedBy: ["badges_outdated"] },
    { kinds: ["removed"], tables: "CheckInCard", followedBy: "lib/core/undo-steps/store/remove-rows.ts" },
    { kinds: ["lengthened", "cancelled"], followedBy: "lib/day/attendance/rules/roll.ts" },
    {
      kinds: [...OF_PERSON, ...OF_MEETING],
      tables: "Register RegisterEntry HeadCount",
      notConcerned: "They record who came, which no later change of the plan alters.",
    },
    {
      kinds: ["agendaChanged", ...DAYS, ...OF_FLEET],
      notConcerned: "The door goes by the published meetings and their people, and this changes neither.",
    },
  ],
} satisfies Noun
