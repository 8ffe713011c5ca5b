import { DAYS, OF_FLEET, OF_PERSON, PLACED } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { bookingTables } from "./tables"

export const bookings = {
  name: "bookings",
  tables: bookingTables,
  changes: [
    { kinds: ["roomLost"], answeredBy: ["closure"] },
    { kinds: ["roomLost"], tables: "Booking BookingSeries", followedBy: "lib/schedule/bookings/store/closures.ts" },
    { kinds: ["absent"], followedBy: "lib/schedule/bookings/store/time-away.ts" },
    { kinds: PLACED, namedBy: ["room_taken"] },
    {
      kinds: OF_PERSON,
      tables: "BookingPerson",
      notConcerned: "A booking keeps its room whoever comes, until its owner changes it.",
    },
    {
      kinds: ["cancelled", "agendaChanged", ...DAYS, "seatLost", ...OF_FLEET],
      notConcerned: "A booking belongs to no event, and has no agenda, seats or cars.",
    },
  ],
} satisfies Noun
