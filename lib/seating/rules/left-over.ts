import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import type { SeatingNote } from "../schema"
import type { HallLayout } from "./layout"

/**
 * Seats the people who did not fit into their zone wherever a seat is left, from the front: first normal seats, then
 * accessible ones, then reserves, and last those for companions. Nobody stays without a seat while the hall has one.
 */
export function fillLeftOver(geometry: HallGeometry, hall: HallLayout, isFree: (seat: Seat) => boolean): HallLayout {
  const notes: SeatingNote[] = [...hall.notes]
  if (hall.left.length === 0) return { ...hall, notes }
  const taken = new Set([...hall.given, ...hall.holds].map((place) => place.seatId))
  for (const { seatId } of hall.reserves) taken.add(seatId)
  const open = geometry.seats.filter((seat) => seat.area !== "stage" && isFree(seat) && !taken.has(seat.id))
  const spare = [...open.filter((seat) => !seat.accessible), ...open.filter((seat) => seat.accessible)]
  const ids = [...spare, ...hall.reserves, ...hall.holds].map((place) => ("seatId" in place ? place.seatId : place.id))
  const given = [...hall.given]
  const left = [...hall.left]
  for (const seatId of ids) {
    const person = left.shift()
    if (!person) break
    const delegation = person.groupShortName || person.groupName
    given.push({
      seatId,
      participationId: person.id,
      reason: { code: "left_over", category: person.category, delegation },
    })
  }
  const used = new Set(given.map((assignment) => assignment.seatId))
  const counts = new Map<string, number>()
  for (const person of hall.left) counts.set(person.category, (counts.get(person.category) ?? 0) + 1)
  for (const person of new Map(hall.left.map((unseated) => [unseated.category, unseated])).values()) {
    notes.push({ code: "zone_overflow", category: person.category, people: counts.get(person.category) ?? 0 })
  }
  const holds = hall.holds.filter((hold) => !used.has(hold.seatId))
  const reserves = hall.reserves.filter((reserve) => !used.has(reserve.seatId))
  return { given, left, holds, reserves, notes }
}
