import { groupedBy } from "@/lib/kernel/grouped"
import { withoutJoinDetails } from "@/lib/kernel/joining/details"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { entriesFormat } from "../../schema/itinerary"
import type { PersonFeed } from "./person"

/**
 * A unit's calendar: each published meeting that concerns one of its people, once, without anybody's seat, leave or link to join. `eventIds`: of
 * these events alone; null = of all. The link is the permission.
 */
export async function unitFeed(linkId: string, unit: string, eventIds: readonly string[] | null): Promise<PersonFeed> {
  const stored = await db().$queryRaw<
    { eventId: string; event: string; number: number; publishedAt: Date; entries: unknown }[]
  >`
    SELECT e.id AS "eventId", e."shortTitle" AS event, v.number, v."publishedAt", i.entries
    FROM "Person" person JOIN "Participation" pa ON pa."personId" = person.id JOIN "Event" e ON e.id = pa."eventId"
    JOIN LATERAL (SELECT id, number, "publishedAt" FROM "PlanVersion" WHERE "eventId" = e.id AND number IS NOT NULL
      ORDER BY number DESC LIMIT 1) v ON true
    JOIN "Itinerary" i ON i."versionId" = v.id AND i."participationId" = pa.id
    WHERE person.unit = ${unit} AND e."archivedAt" IS NULL AND (${eventIds === null} OR e.id = ANY(${eventIds ?? []}::text[]))
    ORDER BY e.id, pa.id`
  const parts = [...groupedBy(stored, ({ eventId }) => eventId).values()].flatMap((rows) => {
    const all = rows.flatMap(({ entries }) => entriesFormat.open(entries))
    // A meeting is cancelled or online for the unit only when it is so for all of its people.
    const once = new Map(
      all
        .sort((a, b) => Number(b.cancelled) - Number(a.cancelled) || Number(!a.remote) - Number(!b.remote))
        .map((entry) => [entry.meetingId, entry]),
    )
    return rows.slice(0, 1).map(({ event, number, publishedAt }) => {
      const entries = [...once.values()].map((entry) => ({
        ...withoutJoinDetails(entry),
        seat: null,
        away: undefined,
        sequence: number,
      }))
      return { participationId: linkId, event, publishedAt, entries }
    })
  })
  return { kind: "PERSON", title: unit, language: officeLocale(), parts, bookings: [] }
}
