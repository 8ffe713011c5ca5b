import { OFFICE_ID } from "@/lib/core/events/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { HOLDING } from "@/lib/schedule/bookings/schema"
import type { Detailed } from "../../rules/session-details"
import type { ItineraryEntry } from "../../schema"
import { type HandedOver, loadHandedOver } from "./handed-over"

export type PersonPart = {
  participationId: string
  event: string
  publishedAt: Date
  entries: readonly Detailed<ItineraryEntry>[]
}
export type PersonBooking = {
  id: string
  /** "" when confidential. */
  title: string
  room: string
  from: Date
  to: Date
  cancelled: boolean
  tentative: boolean
  sequence: number
  stamp: Date
}
/** `id` is that of the booking from which the meeting was made, if there is one. */
export type OrganisedMeeting = PersonBooking & { meetingId: string }
export type PersonFeed = {
  kind: "PERSON"
  title: string
  /** What the person reads. */
  language: Locale
  parts: readonly PersonPart[]
  bookings: readonly PersonBooking[]
  /** The meetings that were room bookings, by their id. */
  handedOver?: ReadonlyMap<string, HandedOver>
  /** Only in the calendar of an account. */
  organised?: readonly OrganisedMeeting[]
}

/** A shift that is swapped away leaves the calendar. */
export async function officeShifts(personId: string, language: Locale): Promise<PersonBooking[]> {
  const rows = await db().dutyShift.findMany({
    where: { eventId: OFFICE_ID, holder: { personId } },
    include: { event: { select: { title: true, createdAt: true } } },
    orderBy: { startsAt: "desc" },
    take: 1000,
  })
  return rows.map(({ id, role, startsAt, endsAt, revision, event }) => ({
    id,
    title: wordsFor(language, "duty")(role === "leader" ? "roles.leader" : "roles.staff"),
    room: event.title,
    from: startsAt,
    to: endsAt,
    sequence: revision,
    stamp: event.createdAt,
    cancelled: false,
    tentative: false,
  }))
}

/** These bookings, without those that have become a meeting of `parts`, and the bookings from which any of these meetings were made. */
export async function loadBookingLines(
  where: Prisma.BookingWhereInput,
  parts: readonly PersonPart[],
  eventIds: readonly string[] | null = null,
): Promise<Required<Pick<PersonFeed, "bookings" | "handedOver">>> {
  const rows = await db().booking.findMany({
    where,
    include: { room: { select: { name: true, venue: { select: { name: true } } } } },
    orderBy: [{ startsAt: "desc" }, { id: "asc" }],
    take: 1000,
  })
  const listed = new Set<string | null>(parts.flatMap(({ entries }) => entries.map(({ meetingId }) => meetingId)))
  const meetingIds = [...listed, ...rows.map((row) => row.becameMeetingId)].filter((id) => id !== null)
  const handedOver = await loadHandedOver(meetingIds)
  // A booking stands for its meeting until that is published, and is cancelled for whoever is not invited then.
  const stateOf = ({ becameMeetingId, status, revision }: (typeof rows)[number]) => {
    const meeting = becameMeetingId === null ? undefined : handedOver.get(becameMeetingId)
    if (!meeting) return { sequence: revision, cancelled: !HOLDING.includes(status) }
    const isLeftOut = meeting.isPublished && (eventIds?.includes(meeting.eventId) ?? true)
    return { sequence: meeting.sequence + Number(isLeftOut), cancelled: meeting.cancelled || isLeftOut }
  }
  const bookings = rows
    .filter((row) => !listed.has(row.becameMeetingId))
    .map((row) => ({
      id: row.id,
      title: row.confidential ? "" : row.title,
      room: roomTitle({ venueName: row.room.venue.name, name: row.room.name }),
      from: row.startsAt,
      to: row.endsAt,
      stamp: row.decidedAt ?? row.createdAt,
      ...stateOf(row),
      tentative: row.status === "REQUESTED",
    }))
  return { bookings, handedOver }
}
