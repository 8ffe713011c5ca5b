import { eventDays } from "@/lib/core/events/rules/event-days"
import { otherRoomsOf } from "@/lib/core/meetings/rules/rooms"
import { fromMinutes, overlaps } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { dayNumber } from "@/lib/schedule/conflicts/rules/clock-days"
import { BUSY, MEAL, mealRole, mealsOn } from "@/lib/schedule/conflicts/rules/meals/windows"
import { orderPairs } from "@/lib/schedule/conflicts/rules/order/order-pairs"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import type { ClashContext } from "./clash"
import type { FewestInput } from "./input"
import type { Piece } from "./pieces"
import { type Places, placesIn } from "./places"
import { preferredPlaces } from "./preferred-places"
import { tiesOf } from "./ties"

/** Everything the search for the fewest moves looks up, created once per plan. */
export function groundOf(input: FewestInput): { ground: ClashContext; places: Places; preferred: Places[] } {
  const { plan, wishes } = input
  const { zone, rooms } = plan
  const prepared = prepare(plan)
  const used = prepared.slots.flatMap(({ meeting, from }) => (meeting ? [dayOf(fromMinutes(from), zone)] : []))
  const [first = ""] = [...wishes.days, ...used]
  const days = eventDays({ startsOn: first, endsOn: first, zone }, [...wishes.days, ...used])
  const venues = new Map<string, number>()
  const venueAt = (id: string | null): number => {
    if (id === null) return -1
    if (!venues.has(id)) venues.set(id, venues.size)
    return venues.get(id) as number
  }
  const venueOf = rooms.map((room) => venueAt(room.venueId))
  const roomAt = new Map(rooms.map((room, at) => [room.id, at]))
  const free = new Set(wishes.movable)
  const pieces = prepared.slots.map(
    (slot): Piece => ({
      id: slot.id,
      length: slot.to - slot.from,
      now: {
        from: slot.from,
        day: days.findIndex((day) => slot.from >= day.from && slot.from < day.to),
        room: roomAt.get(slot.meeting?.roomId ?? "") ?? -1,
        venue: venueAt(slot.venueId),
      },
      free: slot.meeting !== null && free.has(slot.id) && otherRoomsOf(slot.meeting).length === 0,
      busy: mealRole(slot.meeting) === BUSY,
      slot,
    }),
  )
  const way = new Int32Array(venues.size ** 2)
  for (const [from, i] of venues)
    for (const [to, j] of venues) way[i * venues.size + j] = i === j ? 0 : (plan.travel[`${from}>${to}`] ?? 0)
  const eating = prepared.slots.filter(({ meeting }) => mealRole(meeting) === MEAL)
  const ground: ClashContext = {
    pieces,
    tie: tiesOf(pieces, orderPairs(plan, wishes.keepOrder), prepared, input.tolerated),
    margins: rooms.map((room) => ({ before: room.setUpMinutes, after: room.clearAwayMinutes })),
    way,
    venues: venues.size,
    meals: days.map((day) =>
      wishes.keepMeals
        ? mealsOn(plan, dayNumber(day.from, zone)).filter(
            (meal) => !eating.some((mealTime) => overlaps(mealTime, meal)),
          )
        : [],
    ),
    strict: true,
  }
  const places = placesIn(input, { prepared, pieces, days, venueOf })
  return { ground, places, preferred: preferredPlaces(places, pieces, prepared) }
}
