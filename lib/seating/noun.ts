import { AWAY, DAYS, GONE, OF_FLEET, OF_PERSON } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { seatingChecks, stageChecks } from "./checks"
import { seatingFacts } from "./facts"
import { seatingTables } from "./tables"

export const seating = {
  name: "seating",
  tables: seatingTables,
  checks: [seatingChecks, stageChecks],
  facts: seatingFacts,
  checkOrder: 70,
  mendPages: {
    seating: { path: ({ meetingId }) => `seating/${meetingId}`, area: "seats" },
    releases: { path: ({ meetingId }) => `seating/${meetingId}/releases`, area: "seats" },
    rostrum: { path: ({ meetingId }) => `readiness?row=${meetingId}&area=seats` },
  },
  changes: [
    {
      kinds: [...AWAY, "added", "regrouped", "reranked", "seatLost"],
      tables: "SeatAssignment",
      followedBy: "lib/workflows/late-change/store/write-seats.ts",
    },
    { kinds: ["regrouped"], followedBy: "lib/workflows/late-change/store/regrouped.ts" },
    {
      kinds: [...AWAY, "added", "regrouped", "reranked", "seatLost"],
      namedBy: ["without_seat", "not_attending", "delegation_split", "rostrum_order", "unusable_seat"],
    },
    { kinds: ["removed", "renamed"], namedBy: ["rostrum_changed", "stroke_order"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["relocated", "roomLost"],
      tables: "SeatingPlan",
      followedBy: "lib/workflows/late-change/store/write-places.ts",
    },
    { kinds: ["relocated"], namedBy: ["other_hall"] },
    { kinds: ["replaced", "added", "moved"], tables: "RostrumConfirmation", namedBy: ["rostrum_unconfirmed"] },
    { kinds: ["moved", "lengthened"], namedBy: ["cards_to_change"] },
    { kinds: OF_PERSON, tables: "SeatHistory", notConcerned: "It records where somebody sat at earlier sessions." },
    {
      kinds: ["cancelled", "agendaChanged", ...DAYS, ...OF_FLEET],
      notConcerned:
        "A seating plan goes by the people and the hall of its meeting, and a cancelled meeting keeps it for being restored.",
    },
  ],
} satisfies Noun
