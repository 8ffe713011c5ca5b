import { AWAY, GONE, OF_FLEET, OF_HALL, OF_PERSON } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { busChecks } from "./checks"
import { busFacts } from "./facts"
import { busTables } from "./tables"

export const buses = {
  name: "buses",
  tables: busTables,
  facts: busFacts,
  checks: [busChecks],
  mendPages: {
    buses: { area: "logistics", path: ({ meetingId }) => withChoice("buses", "meeting", meetingId) },
    arrivals: { area: "logistics", path: () => "buses/arrivals" },
  },
  changes: [
    { kinds: AWAY, tables: "Bus Arrival", answeredBy: ["leaders", "pickUps"] },
    { kinds: [...AWAY, "added", "regrouped", "moved"], tables: "BusRider RideChoice", answeredBy: ["riders"] },
    { kinds: ["moved", "relocated"], tables: "BusRun RideChoice", answeredBy: ["runs"] },
    { kinds: [...AWAY, "added", "removed", "regrouped"], namedBy: ["without_bus", "bus_without_leader"] },
    { kinds: ["removed", "moved", "lengthened", "cancelled"], followedBy: "lib/logistics/buses/store/jobs.ts" },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    { kinds: ["moved", "lengthened", "eventDays"], namedBy: ["bus_twice", "bus_not_held", "bus_from_empty_hotel"] },
    { kinds: OF_FLEET, tables: "Bus", followedBy: "lib/cars/cars/rules/judge.ts" },
    { kinds: OF_PERSON, tables: "Boarding", notConcerned: "It records who got on, which no later change alters." },
    {
      kinds: ["renamed", "reranked", "agendaChanged", "visitDays", ...OF_HALL],
      notConcerned:
        "A run goes by the people, the time and the venue of its meeting, and this alone changes none of them.",
    },
  ],
} satisfies Noun
