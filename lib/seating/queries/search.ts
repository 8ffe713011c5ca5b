import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { findSeats } from "@/lib/core/venues/rules/find-seats"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { storedHall } from "@/lib/core/venues/rules/stored"
import type { Seat } from "@/lib/core/venues/schema"
import { Recent } from "@/lib/kernel/recent"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const order = 10

const MOST = 5
const KEPT = 20
const known = new Recent<readonly Seat[]>(KEPT)

/** The seats of a hall, cached per saved state. */
function seatsOf(hall: { id: string; updatedAt: Date; description: unknown }): readonly Seat[] {
  const key = `${hall.id} ${hall.updatedAt.getTime()}`
  return known.get(key) ?? known.set(key, hallGeometry(storedHall(hall.description)).seats)
}

/**
 * Finds a seat such as "7排5座" or "7-5" in each meeting of the event with a seating plan, with the person who sits
 * there.
 */
export async function search({ event, query, locale }: SearchQuestion): Promise<SearchHit[]> {
  // Every notation of a seat contains a number.
  if (!event || !/[\d一二三四五六七八九十]/u.test(query)) return []
  const plans = await db().seatingPlan.findMany({
    where: { eventId: event.id, meeting: { cancelledAt: null } },
    select: { id: true, meetingId: true, hallId: true, meeting: { select: { title: true } } },
    orderBy: { meeting: { startsAt: { sort: "asc", nulls: "last" } } },
  })
  const halls = await db().hall.findMany({ where: { id: { in: plans.map((plan) => plan.hallId) } } })
  const inHall = new Map(halls.map((hall) => [hall.id, findSeats(seatsOf(hall), query, MOST)]))
  const asked = plans.flatMap((plan) => (inHall.get(plan.hallId) ?? []).map((seat) => ({ plan, seat }))).slice(0, MOST)
  const sitting = await db().seatAssignment.findMany({
    where: { OR: asked.map(({ plan, seat }) => ({ planId: plan.id, seatId: seat.id })) },
    select: { planId: true, seatId: true, participation: { select: { person: { select: { name: true } } } } },
  })
  const nameAt = new Map(sitting.map((seat) => [`${seat.planId} ${seat.seatId}`, seat.participation.person.name]))
  const t = wordsFor(locale, "changes")
  const empty = wordsFor(locale, "seating")("found.empty")
  return asked.map(({ plan, seat }) => {
    const name = seatName(seat)
    const place = t(name.section === "" ? "seat" : "seatInSection", seatValues(name))
    return {
      kind: "seat",
      key: `${plan.meetingId} ${seat.id}`,
      text: `${place} ${nameAt.get(`${plan.id} ${seat.id}`) ?? empty}`,
      aside: plan.meeting.title,
      href: `/events/${event.id}/seating/${plan.meetingId}?seat=${encodeURIComponent(seat.id)}`,
    }
  })
}
