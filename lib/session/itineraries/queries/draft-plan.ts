import type { EventHead } from "@/lib/core/events/schema"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { storedHall } from "@/lib/core/venues/rules/stored"
import type { Tx } from "@/lib/platform/db"
import { storedSeats } from "@/lib/seating/queries/stored-seats"
import { openHolds } from "@/lib/seating/rules/hold"
import { planState } from "@/lib/seating/schema"
import { withClosed } from "../rules/closed"
import { buildSnapshot } from "../rules/snapshot"
import type { PlanSnapshot } from "../schema"
import { latestPublished } from "./versions"

/**
 * The current draft as one plan. Under the event's lock it is exactly one revision. `read`: its meetings and people, if
 * they have been read already. `presence`: as it would be, in place of what is stored. Closed meetings are as they were published.
 */
export async function draftPlan(
  tx: Tx,
  event: EventHead,
  read?: KnownPlan,
  presence?: Presence,
): Promise<PlanSnapshot> {
  const eventId = event.id
  const { meetings, roster } = read ?? (await readPlan(event, tx))
  const { participants: people } = await roster()
  const groups = await groupsOf(eventId, tx)
  const rooms = await tx.room.findMany({
    where: { meetings: { some: { eventId } } },
    select: { id: true, name: true, floor: true, venue: { select: { id: true, name: true, address: true } } },
    orderBy: { id: "asc" },
  })
  const plans = await tx.seatingPlan.findMany({
    where: { eventId },
    select: {
      id: true,
      meetingId: true,
      settings: true,
      layout: true,
      hall: { select: { id: true, roomId: true, name: true, description: true } },
    },
    orderBy: { meetingId: "asc" },
  })
  const seats = await storedSeats(
    tx,
    plans.map(({ id }) => id),
    [],
  )
  const halls = new Map(plans.map(({ hall }) => [hall.id, { ...hall, description: storedHall(hall.description) }]))
  const draft = buildSnapshot({
    event,
    groups,
    people,
    rooms: rooms.map(({ venue, ...room }) => ({
      ...room,
      venueId: venue.id,
      venueName: venue.name,
      address: venue.address,
    })),
    halls: [...halls.values()],
    meetings,
    presence: presence ?? (await presenceOf(eventId, tx)),
    plans: plans.map(({ id, meetingId, hall, settings, layout }) => {
      const taken = seats.get(id) ?? []
      const companions = openHolds(planState.parse(settings).holds, taken).map(({ seatId }) => seatId)
      return { meetingId, hallId: hall.id, taken, companions, ...(layout !== null && { layout: storedHall(layout) }) }
    }),
  })
  const closedIds = meetings.filter(({ closed }) => closed).map(({ id }) => id)
  const published = closedIds.length > 0 ? await latestPublished(tx, eventId) : null
  return published ? withClosed(draft, published.snapshot, closedIds) : draft
}
