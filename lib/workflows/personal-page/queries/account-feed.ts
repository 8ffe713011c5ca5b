import { mayRunEvent } from "@/lib/core/events/policy"
import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { UserActor } from "@/lib/kernel/actor"
import { readerLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { loadHandedOver } from "@/lib/session/itineraries/queries/feeds/handed-over"
import {
  loadBookingLines,
  type OrganisedMeeting,
  type PersonFeed,
} from "@/lib/session/itineraries/queries/feeds/person"
import { personFeed } from "./person-feed"

/** The small meetings that an account runs, as they stand. One is tentative until its notice has gone out. */
async function loadOrganised(actor: UserActor): Promise<OrganisedMeeting[]> {
  const memberOf = { where: { userId: actor.id }, select: { areas: true } }
  const published = { where: { number: { not: null } }, select: { id: true }, take: 1 }
  const rows = await db().meeting.findMany({
    where: { event: { kind: "meeting", members: { some: memberOf.where } } },
    include: { event: { select: { members: memberOf, versions: published } } },
    orderBy: [{ startsAt: "desc" }, { id: "asc" }],
    take: 1000,
  })
  const meetings = rows.filter(({ event }) => mayRunEvent(actor, event.members[0] ?? null))
  const booked = await loadHandedOver(meetings.map(({ id }) => id))
  const rooms = (await db().room.findMany({ select: { id: true, name: true, floor: true, venue: true } })).map(
    ({ venue, ...room }) => ({ ...room, venueName: venue.name }),
  )
  return meetings.flatMap((meeting): OrganisedMeeting[] => {
    const { id, title, startsAt, endsAt, cancelledAt, revision, createdAt, joinUrl, event } = meeting
    if (!startsAt || !endsAt) return []
    const room = joinedRoom(meeting, rooms)
    const booking = booked.get(id)
    return [
      {
        meetingId: id,
        id: booking?.bookingId ?? id,
        title,
        room: room ? roomTitle(room) : cancelledAt ? "" : joinUrl,
        from: startsAt,
        to: endsAt,
        cancelled: cancelledAt !== null,
        tentative: event.versions.length === 0,
        sequence: (booking?.sequence ?? revision) + event.versions.length,
        stamp: cancelledAt ?? createdAt,
      },
    ]
  })
}

/**
 * An account's own calendar: that of its person, with the rooms that it has booked and the small meetings that it runs. Null for a
 * disabled account. The link is the permission.
 */
export async function accountFeed(userId: string): Promise<PersonFeed | null> {
  const user = await db().user.findFirst({ where: { id: userId, disabledAt: null } })
  if (!user) return null
  const { personId, displayName: name, role, language } = user
  const own: PersonFeed = (personId ? await personFeed(personId) : null) ?? {
    kind: "PERSON",
    title: name,
    language: readerLocale(language),
    parts: [],
    bookings: [],
  }
  const organised = await loadOrganised({ kind: "user", id: userId, name, role })
  const notNamed = personId ? { people: { none: { personId } } } : {}
  const booked = await loadBookingLines({ bookedById: userId, ...notNamed }, own.parts)
  const ids = new Set(organised.map(({ id }) => id))
  return { ...own, organised, bookings: [...own.bookings, ...booked.bookings].filter(({ id }) => !ids.has(id)) }
}
