import type { EventHead } from "@/lib/core/events/schema"
import { findSeats, namesRow } from "@/lib/core/venues/rules/find-seats"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import type { Tx } from "@/lib/platform/db"

/** `seatIds`: its id in each meeting whose layout has it, by the id of the meeting. `id`: the first of them. */
type BrokenSeat = { readonly id: string; readonly name: string; readonly seatIds: Record<string, string> }

/** A seat as people call it, in the layouts that the event's meetings have in a hall. Null when none has such a seat. */
export async function brokenSeat(
  event: EventHead,
  { hallId, seat: words }: { readonly hallId: string; readonly seat: string },
  tx: Tx,
): Promise<BrokenSeat | null> {
  const hall = await tx.hall.findUnique({
    where: { id: hallId },
    select: {
      description: true,
      room: { select: { name: true } },
      plans: { where: { eventId: event.id }, select: { meetingId: true, layout: true }, orderBy: { id: "asc" } },
    },
  })
  if (!hall) return null
  const found = hall.plans.flatMap(({ meetingId, layout }) => {
    const seats = findSeats(hallGeometry(layoutOfPlan({ layout, hall })).seats, words, Infinity)
    // Seats of the rostrum are named with it, so 1排2座 alone is in the hall.
    const seat = seats.find(({ area }) => area !== "stage") ?? seats[0]
    return seat ? [{ meetingId, seat }] : []
  })
  // Row 3 of the morning is not table 3 of the evening.
  const inRows = found.filter(({ seat }) => !atRoundTable(seat))
  const meant = namesRow(words) && inRows.length > 0 ? inRows : found
  const [first] = meant
  if (!first) return null
  const seatIds = Object.fromEntries(meant.map(({ meetingId, seat }) => [meetingId, seat.id]))
  return { id: first.seat.id, name: `${hall.room.name} ${words}`, seatIds }
}
