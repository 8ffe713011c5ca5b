import { groupedBy } from "@/lib/kernel/grouped"
import { withoutJoinDetails } from "@/lib/kernel/joining/details"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { loadSchedules } from "../schedules"
import type { PersonFeed } from "./person"

/**
 * A unit's calendar: each published meeting that concerns one of its people, once, without anybody's seat, leave or link to join. `eventIds`: of
 * these events alone; null = of all. The link is the permission.
 */
export async function unitFeed(linkId: string, unit: string, eventIds: readonly string[] | null): Promise<PersonFeed> {
  const places = await db().participation.findMany({
    where: { person: { unit }, event: { archivedAt: null, id: eventIds ? { in: [...eventIds] } : undefined } },
    select: { id: true, eventId: true, event: { select: { shortTitle: true } } },
  })
  const titles = new Map(places.map(({ eventId, event }) => [eventId, event.shortTitle]))
  const schedules = await loadSchedules(
    db(),
    places.map(({ id }) => id),
  )
  const parts = [...groupedBy([...schedules.values()], ({ eventId }) => eventId).values()].flatMap((rows) => {
    const all = rows.flatMap(({ entries }) => entries)
    // A meeting is cancelled or online for the unit only when it is so for all of its people.
    const once = new Map(
      all
        .sort((a, b) => Number(b.cancelled) - Number(a.cancelled) || Number(!a.remote) - Number(!b.remote))
        .map((entry) => [entry.meetingId, entry]),
    )
    return rows.slice(0, 1).map(({ eventId, version: { number, publishedAt } }) => {
      const entries = [...once.values()].map((entry) => ({
        ...withoutJoinDetails(entry),
        seat: null,
        away: undefined,
        sequence: number,
      }))
      return { participationId: linkId, event: titles.get(eventId) ?? "", publishedAt, entries }
    })
  })
  return { kind: "PERSON", title: unit, language: officeLocale(), parts, bookings: [] }
}
