import { AWAY, GONE, OF_FLEET, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { meetingChecks } from "./checks"
import { meetingFacts } from "./facts"
import { meetingTables } from "./tables"

export const meetings = {
  name: "meetings",
  tables: meetingTables,
  checks: [meetingChecks],
  facts: meetingFacts,
  checkOrder: 20,
  mendPages: {
    meetings: { path: ({ meetingId }) => withChoice("schedule", "meeting", meetingId) },
    settings: { path: ({ code }) => (code === "without_contact" ? "settings?topic=customs" : "settings") },
  },
  changes: [
    { kinds: [...AWAY, "renamed"], tables: "MeetingScope", answeredBy: ["roles"] },
    { kinds: AWAY, answeredBy: ["speakerless"] },
    { kinds: ["added"], tables: "MeetingScope", answeredBy: ["groups"] },
    { kinds: ["moved", "relocated"], answeredBy: ["unlistedSpeakers"] },
    { kinds: ["moved"], answeredBy: ["remarks"] },
    { kinds: ["regrouped"], followedBy: "lib/core/meetings/rules/resolve.ts" },
    { kinds: ["removed"], namedBy: ["without_chair", "scope_without_people"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    { kinds: [...PLACED, "roomLost"], tables: "Meeting", followedBy: "lib/core/meetings/store/holds.ts" },
    { kinds: ["cancelled"], tables: "MeetingScope", followedBy: "lib/core/meetings/store/cancel.ts" },
    {
      kinds: ["lengthened", "agendaChanged"],
      tables: "AgendaItem",
      namedBy: ["agenda_too_long", "item_without_speaker"],
    },
    { kinds: ["eventDays"], namedBy: ["outside_the_event"] },
    {
      kinds: ["reranked", "visitDays", "seatLost", ...OF_FLEET],
      notConcerned: "A meeting names no rank, seat or car, and a visit has no meetings.",
    },
  ],
} satisfies Noun
