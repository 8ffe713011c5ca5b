import { loadUnawareOfSeats } from "@/lib/core/notices/queries/heard"
import { db } from "@/lib/platform/db"

/** The names of those whom the newest version has reseated, and who never heard of a seat. Callers check permissions. */
export async function loadQuietlyReseated(eventId: string, only?: ReadonlySet<string>): Promise<string[]> {
  const people = await db().$queryRaw<{ id: string; name: string }[]>`
    SELECT place.id, person.name FROM "Itinerary" own
    JOIN "Participation" place ON place.id = own."participationId" JOIN "Person" person ON person.id = place."personId"
    WHERE own."versionId" = (SELECT id FROM "PlanVersion" WHERE "eventId" = ${eventId} AND number > 1 ORDER BY number DESC LIMIT 1)
      AND own.changes @> '[{"code": "seat_changed"}]'
    ORDER BY place."listNumber", place.id`
  const unaware = await loadUnawareOfSeats(
    db(),
    people.map(({ id }) => id),
  )
  return people.filter(({ id }) => unaware.has(id) && (only?.has(id) ?? true)).map(({ name }) => name)
}
