import { db } from "@/lib/platform/db"
import { erasedIn } from "@/lib/session/itineraries/queries/erased"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"

/** A place on a list that only registers and published versions still have. `name` is the pseudonym. */
export type ErasedPlace = { id: string; eventId: string; personId: string; name: string; groupName: string }

/** The erased people whom the closed registers of a body's meetings count in a year. Callers check permissions. */
export async function loadErasedPlaces(bodyId: string, year: string): Promise<ErasedPlace[]> {
  const versions = await db().$queryRaw<{ eventId: string; number: number }[]>`
    SELECT DISTINCT r."eventId", r."versionNumber" AS number
    FROM "Event" e JOIN "Register" r ON r."eventId" = e.id, unnest(r."memberIds") AS member (id)
    WHERE e."bodyId" = ${bodyId} AND e."startsOn" <= ${`${year}-12-31`} AND e."endsOn" >= ${`${year}-01-01`}
      AND r."versionNumber" IS NOT NULL AND NOT EXISTS (SELECT 1 FROM "Participation" place WHERE place.id = member.id)
    ORDER BY 1, 2`
  const places: ErasedPlace[] = []
  for (const { eventId, number } of versions) {
    const plan = await publishedPlan(db(), eventId, number)
    if (plan) places.push(...erasedIn(plan).map((person) => ({ ...person, eventId })))
  }
  return places
}
