import { displayNames } from "@/lib/core/people/rules/display-names"
import type { Participant } from "@/lib/core/people/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { nearestDoor, seatName } from "@/lib/core/venues/rules/seat-name"
import { storedHall } from "@/lib/core/venues/rules/stored"
import { seatsInWalkingOrder } from "@/lib/core/venues/rules/walking-order"
import { readLog } from "@/lib/day/attendance/queries/log"
import { replay } from "@/lib/day/attendance/rules/fold"
import { db, type Tx } from "@/lib/platform/db"
import { storedSeats } from "@/lib/seating/queries/stored-seats"
import type { PlacedReader } from "../rules/bags"

/** The seats of a meeting by participation id, in walking order. For the whole event, those of its first meeting with the most seats. */
async function seatsAt(eventId: string, meetingId: string | null, tx: Tx) {
  const [plan] = await tx.$queryRaw<{ id: string; description: unknown }[]>`
    SELECT plan.id, coalesce(plan.layout, hall.description) AS description FROM "SeatingPlan" plan
    JOIN "Hall" hall ON hall.id = plan."hallId" JOIN "Meeting" m ON m.id = plan."meetingId"
    WHERE plan."eventId" = ${eventId} AND m.id = coalesce(${meetingId}, m.id) AND m."cancelledAt" IS NULL
    ORDER BY (SELECT count(*) FROM "SeatAssignment" WHERE "planId" = plan.id) DESC, m."startsAt", m.id LIMIT 1`
  if (!plan) return []
  const geometry = hallGeometry(storedHall(plan.description))
  const taken = (await storedSeats(tx, [plan.id], [])).get(plan.id) ?? []
  const holders = new Map(taken.map(({ seatId, participationId }) => [seatId, participationId]))
  return seatsInWalkingOrder(geometry).flatMap((seat) => {
    const id = holders.get(seat.id)
    return id ? [{ id, seat: seatName(seat), door: nearestDoor(seat, geometry)?.name ?? "" }] : []
  })
}

/**
 * Everybody of an event with where they are found at a meeting: in the walking order of the seats, and those without a seat in the
 * order of the list. Callers check permissions.
 */
export async function placedPeople(
  { eventId, meetingId }: { readonly eventId: string; readonly meetingId: string | null },
  participants: readonly Participant[],
  tx: Tx = db(),
): Promise<PlacedReader[]> {
  const seats = new Map((await seatsAt(eventId, meetingId, tx)).map((seat, at) => [seat.id, { ...seat, at }]))
  const movements = replay(meetingId ? (await readLog(meetingId, 0, tx)).entries : [])
  const names = displayNames(participants)
  const placeOf = ({ id }: Participant): number => seats.get(id)?.at ?? seats.size
  return participants
    .toSorted((a, b) => placeOf(a) - placeOf(b))
    .map(({ id, name, groupName }) => {
      const { arrived, left } = movements.get(id) ?? {}
      return {
        id,
        name: names.get(id) ?? name,
        group: groupName,
        seat: seats.get(id)?.seat ?? null,
        door: seats.get(id)?.door ?? "",
        seen: arrived ? { leftAt: left?.at ?? null, door: (left ?? arrived).door } : null,
      }
    })
}
