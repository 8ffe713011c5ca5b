import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { findSeats } from "@/lib/core/venues/rules/find-seats"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const order = 10

const MOST = 5

/**
 * Finds a seat such as "7排5座" or "7-5" in each meeting of the event with a seating plan, with the person who sits
 * there.
 */
export async function search({ event, query, locale }: SearchQuestion): Promise<SearchHit[]> {
  // Every notation of a seat contains a number.
  if (!event || !/[\d一二三四五六七八九十]/u.test(query)) return []
  const plans = await db().seatingPlan.findMany({
    where: { eventId: event.id, meeting: { cancelledAt: null } },
    select: { id: true, meetingId: true, layout: true, hall: true, meeting: { select: { title: true } } },
    orderBy: { meeting: { startsAt: { sort: "asc", nulls: "last" } } },
  })
  const asked = plans
    .flatMap((plan) => findSeats(hallGeometry(layoutOfPlan(plan)).seats, query, MOST).map((seat) => ({ plan, seat })))
    .slice(0, MOST)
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
