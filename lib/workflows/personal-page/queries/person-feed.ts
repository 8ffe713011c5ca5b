import { personLanguage } from "@/lib/core/accounts/store/language"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { publishedDetails } from "@/lib/session/itineraries/queries/feeds/details"
import {
  loadBookingLines,
  officeShifts,
  type PersonBooking,
  type PersonFeed,
  type PersonPart,
} from "@/lib/session/itineraries/queries/feeds/person"
import { withDetails } from "@/lib/session/itineraries/rules/session-details"
import { withPresence } from "@/lib/session/itineraries/rules/with-presence"
import { CALENDAR_NOUNS, loadWholeSchedules } from "./schedule"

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
    select: { id: true, event: { select: { shortTitle: true, createdAt: true } } },
    orderBy: { id: "asc" },
  })
  const ids = places.map(({ id }) => id)
  const schedules = await loadWholeSchedules(ids, clock.now(), CALENDAR_NOUNS)
  const presence = await presenceOfPeople(ids.filter((id) => schedules.get(id)?.sessions))
  const language = await personLanguage(personId)
  const arranged: PersonBooking[] = []
  const parts: PersonPart[] = []
  for (const { id: participationId, event } of places) {
    const { sessions: schedule, arrangements = [] } = schedules.get(participationId) ?? {}
    for (const { key: id, calendarEntry } of arrangements) {
      if (!calendarEntry) continue
      const { title, place: room, start: from, end: to, sequence, cancelled } = calendarEntry(language)
      arranged.push({ id, title, room, from, to, sequence, cancelled, stamp: event.createdAt, tentative: false })
    }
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
  const duty = eventIds === null || eventIds.includes(OFFICE_ID) ? await officeShifts(personId, language) : []
  return {
    kind: "PERSON",
    title: person.name,
    language,
    parts,
    bookings: [...bookings, ...duty, ...arranged],
    handedOver,
  }
}
