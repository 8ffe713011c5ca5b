import { personLanguage } from "@/lib/core/accounts/store/language"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Locale } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { HOLDING } from "@/lib/schedule/bookings/schema"
import { type Detailed, withDetails } from "../../rules/session-details"
import { withPresence } from "../../rules/with-presence"
import type { ItineraryEntry } from "../../schema"
import { loadSchedules } from "../schedules"
import { publishedDetails } from "./details"
import { type HandedOver, loadHandedOver } from "./handed-over"

type PersonPart = {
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
async function officeShifts(personId: string, language: Locale): Promise<PersonBooking[]> {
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

/** The person's shifts on rotas that have been sent. */
async function rotaShifts(
  personId: string,
  eventIds: readonly string[] | null,
  language: Locale,
): Promise<PersonBooking[]> {
  const rows = await db().dutyShift.findMany({
    where: {
      holders: { some: { participation: { personId } } },
      event: { id: eventIds ? { in: [...eventIds] } : undefined, rota: { sentAt: { not: null } } },
    },
    include: { event: { select: { createdAt: true } } },
    orderBy: { startsAt: "desc" },
    take: 1000,
  })
  return rows.map(({ id, post, place, startsAt, endsAt, revision, cancelled, event }) => ({
    id,
    title: wordsFor(language, "shifts")("own.title", { post }),
    room: place,
    from: startsAt,
    to: endsAt,
    sequence: revision,
    stamp: event.createdAt,
    cancelled,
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

/**
 * One person's calendar for all events: the latest published version of each, room bookings they take part in, and their shifts.
 * Confidential titles are withheld. Null when there is no such person. The link is the permission. `eventIds`:
 * of these events alone.
 */
export async function personFeed(
  personId: string,
  eventIds: readonly string[] | null = null,
): Promise<PersonFeed | null> {
  const person = await db().person.findUnique({ where: { id: personId }, select: { name: true } })
  if (!person) return null
  const places = await db().participation.findMany({
    where: { personId, eventId: eventIds ? { in: [...eventIds] } : undefined },
    select: { id: true, event: { select: { shortTitle: true } } },
    orderBy: { id: "asc" },
  })
  const schedules = await loadSchedules(
    db(),
    places.map(({ id }) => id),
  )
  const presence = await presenceOfPeople([...schedules.keys()])
  const parts: PersonPart[] = []
  for (const { id: participationId, event } of places) {
    const schedule = schedules.get(participationId)
    if (!schedule) continue
    const { version } = schedule
    const entries = withPresence(schedule.entries, participationId, presence(participationId))
    parts.push({
      participationId,
      event: event.shortTitle,
      publishedAt: version.publishedAt,
      entries: withDetails(entries, await publishedDetails(version), version.number),
    })
  }
  const { bookings, handedOver } = await loadBookingLines({ people: { some: { personId } } }, parts, eventIds)
  const language = await personLanguage(personId)
  const duty = eventIds === null || eventIds.includes(OFFICE_ID) ? await officeShifts(personId, language) : []
  const shifts = [...duty, ...(await rotaShifts(personId, eventIds, language))]
  return { kind: "PERSON", title: person.name, language, parts, bookings: [...bookings, ...shifts], handedOver }
}
