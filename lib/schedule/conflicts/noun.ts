import { AWAY, DAYS, GONE, OF_FLEET, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { conflictChecks, courseChecks, mealChecks } from "./checks"
import { conflictFacts } from "./facts"
import { conflictTables } from "./tables"

export const conflicts = {
  name: "conflicts",
  tables: conflictTables,
  checks: [conflictChecks, mealChecks, courseChecks],
  facts: conflictFacts,
  checkOrder: 10,
  mendPages: { schedule: { path: () => "schedule#conflicts" } },
  changes: [
    { kinds: [...AWAY, "added", "removed", "regrouped"], namedBy: ["person_twice", "room_too_small"] },
    {
      kinds: PLACED,
      tables: "RoomConfirmation",
      namedBy: ["room_taken", "person_twice", "travel_too_short", "room_unconfirmed"],
    },
    { kinds: ["cancelled", "agendaChanged"], namedBy: ["order_broken", "out_of_course"] },
    { kinds: ["roomLost"], tables: "RoomConfirmation", namedBy: ["room_taken", "room_unconfirmed"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    {
      kinds: ["renamed", "reranked", ...DAYS, "seatLost", ...OF_FLEET],
      notConcerned: "Conflicts go by the times, rooms and people of meetings, and this changes none of them.",
    },
  ],
} satisfies Noun
