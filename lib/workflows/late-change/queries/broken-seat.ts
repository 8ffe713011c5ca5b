import type { EventHead } from "@/lib/core/events/schema"
import { plainHall } from "@/lib/core/venues/queries/halls"
import { findSeats } from "@/lib/core/venues/rules/find-seats"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { Tx } from "@/lib/platform/db"

type BrokenSeat = { readonly id: string; readonly name: string; readonly meetingIds: ReadonlySet<string> }

/** A seat as people call it, and the meetings of the event that are seated in its hall. Null when there is no such seat. */
export async function brokenSeat(
  event: EventHead,
  { hallId, seat: words }: { readonly hallId: string; readonly seat: string },
  tx: Tx,
): Promise<BrokenSeat | null> {
  const plans = await tx.seatingPlan.findMany({ where: { eventId: event.id, hallId }, select: { meetingId: true } })
  const hall = plans.length === 0 ? null : await plainHall(hallId, tx)
  const found = hall ? findSeats(hallGeometry(hall.description).seats, words, Infinity) : []
  // Seats of the rostrum are named with it, so 1排2座 alone is in the hall.
  const seat = found.find(({ area }) => area !== "stage") ?? found[0]
  if (!hall || !seat) return null
  return { id: seat.id, name: `${hall.roomName} ${words}`, meetingIds: new Set(plans.map((plan) => plan.meetingId)) }
}
