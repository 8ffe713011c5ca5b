import { maySeeEvent } from "@/lib/core/events/policy"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { postedEvents } from "@/lib/core/events/queries/sharing"
import { AS_PUBLISHED } from "@/lib/core/holds/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayReadBookings } from "../policy"
import type { RoomFacts, Standing } from "../rules/facts"
import type { BookingDto, RoomEntry } from "../schema"
import { bookingDtos } from "./dto"
import { roomFacts } from "./room-facts"
import { standingHolds } from "./standing"

/** The events whose meetings the actor may read. Meetings of others show only that the room is taken. */
async function readableEvents(actor: Actor, eventIds: readonly string[]): Promise<Set<string>> {
  if (maySeeEvent(actor, null)) return new Set(eventIds)
  const memberships = await db().eventMember.findMany({
    where: { userId: actor.kind === "user" ? actor.id : "", eventId: { in: [...eventIds] } },
    select: { eventId: true },
  })
  return new Set(memberships.map((row) => row.eventId))
}

function entryOf(
  hold: Standing,
  room: RoomFacts,
  booking: BookingDto | undefined,
  readable: ReadonlySet<string>,
  posted: ReadonlyMap<string | null, string>,
): RoomEntry {
  const common = { roomId: hold.roomId, contested: !hold.exclusive }
  const bare = { setUpMinutes: 0, clearAwayMinutes: 0 }
  if (hold.cause === "CLOSURE")
    return {
      kind: "CLOSURE",
      id: hold.causeId,
      ...common,
      ...bare,
      title: hold.title,
      from: hold.from,
      to: hold.to,
      eventId: null,
      booking: null,
    }
  const { setUpMinutes, clearAwayMinutes } = room
  const slot = { from: hold.from + setUpMinutes, to: hold.to - clearAwayMinutes, setUpMinutes, clearAwayMinutes }
  if (hold.cause === "BOOKING")
    return {
      kind: "BOOKING",
      id: hold.causeId,
      ...common,
      ...slot,
      title: booking?.title ?? "",
      eventId: null,
      booking: booking ?? null,
    }
  const seen = hold.eventId !== null && readable.has(hold.eventId)
  return {
    kind: "MEETING",
    id: seen ? hold.causeId : hold.id,
    ...common,
    ...slot,
    ...(hold.role === AS_PUBLISHED
      ? { ...bare, id: hold.id, from: hold.from, to: hold.to, publishedFor: seen ? hold.causeId : "" }
      : {}),
    title: seen || posted.has(hold.eventId) ? hold.title : "",
    eventId: seen ? hold.eventId : null,
    ...(seen && posted.get(hold.eventId) === "meeting" ? { smallMeetingId: hold.causeId } : {}),
    booking: null,
  }
}

/** Holds of rooms as entries this actor may see. */
async function entriesOf(actor: Actor, holds: readonly Standing[]): Promise<RoomEntry[]> {
  const bookingIds = holds.flatMap((hold) => (hold.cause === "BOOKING" ? hold.causeId : []))
  const eventIds = holds.flatMap((hold) => hold.eventId ?? [])
  const [rooms, bookings, readable, events] = await Promise.all([
    roomFacts(holds.map((hold) => hold.roomId)),
    bookingDtos(actor, { id: { in: bookingIds } }, { take: bookingIds.length }),
    readableEvents(actor, eventIds),
    eventIds.length === 0
      ? []
      : db().event.findMany({
          where: {
            id: { in: eventIds },
            OR: [await postedEvents(actor), { AND: [visibleEvents(actor), { kind: "meeting" }] }],
          },
          select: { id: true, kind: true },
        }),
  ])
  const posted = new Map<string | null, string>(events.map(({ id, kind }) => [id, kind]))
  const byId = new Map(bookings.map((booking) => [booking.id, booking]))
  return holds.flatMap((hold) => {
    const room = rooms.get(hold.roomId)
    return room ? entryOf(hold, room, byId.get(hold.causeId), readable, posted) : []
  })
}

/**
 * Everything in these rooms between two instants (minutes since the epoch, including set-up and clear-away), by time:
 * bookings, meetings of events, closures. Titles the actor may not read are "" (confidential bookings of others,
 * meetings of other events). `roomIds` undefined = all rooms. Empty for delegates.
 */
export async function roomsWeek(
  actor: Actor,
  from: number,
  to: number,
  roomIds?: readonly string[],
): Promise<RoomEntry[]> {
  if (!mayReadBookings(actor)) return []
  const ids = roomIds ?? (await db().room.findMany({ select: { id: true } })).map((room) => room.id)
  return entriesOf(actor, await standingHolds({ roomIds: ids, from, to }))
}

export type HitsInput = { roomId: string; from: number; to: number; bookingId?: string; margins?: boolean }

/**
 * What is in a room in this period, shown before a closure is saved or a booking is extended. `bookingId`: ignore this
 * booking. `margins`: include the room's set-up and clear-away time.
 */
export async function hitsOf(actor: Actor, input: HitsInput): Promise<RoomEntry[]> {
  if (!mayReadBookings(actor)) return []
  const room = (await roomFacts([input.roomId])).get(input.roomId)
  if (!room) return []
  const [before, after] = input.margins ? [room.setUpMinutes, room.clearAwayMinutes] : [0, 0]
  const within = { from: input.from - before, to: input.to + after }
  const without = input.bookingId ? [input.bookingId] : []
  return entriesOf(actor, await standingHolds({ roomIds: [room.id], ...within, without }))
}
