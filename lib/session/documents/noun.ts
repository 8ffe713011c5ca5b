import { AWAY, DETAILS, GONE, OF_FLEET, OF_HALL, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { paperChecks, printChecks } from "./checks"
import { documentFacts } from "./facts"
import { documentTables } from "./tables"

export const documents = {
  name: "documents",
  tables: documentTables,
  checks: [printChecks, paperChecks],
  facts: documentFacts,
  checkOrder: 90,
  mendPages: {
    print: { path: ({ meetingId }) => `print?meeting=${meetingId}`, area: "cards" },
    papers: { path: ({ meetingId }) => withChoice("print", "meeting", meetingId) },
  },
  changes: [
    {
      kinds: [...AWAY, "added", "removed", ...DETAILS, ...PLACED, "cancelled", ...OF_HALL],
      tables: "PrintRecord",
      namedBy: ["printed_before_change", "handouts_outdated"],
    },
    { kinds: ["agendaChanged", "eventDays"], namedBy: ["handouts_outdated"] },
    { kinds: ["died"], followedBy: "lib/session/documents/store/print.ts" },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["visitDays", ...OF_FLEET],
      notConcerned: "Visits and cars print their own papers, of which no record is kept here.",
    },
  ],
} satisfies Noun
