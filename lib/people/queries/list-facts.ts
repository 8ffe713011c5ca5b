import { PREPARED, type Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { ListFacts } from "../checks"
import { unprintableIn } from "../rules/unprintable"
import type { Participant } from "../schema"

/** `participants` may still be on their way: the database works on the rest meanwhile. Callers check permissions. */
export async function listFactsOf(
  eventId: string,
  participants: Promise<readonly Participant[]>,
  tx: Tx,
): Promise<ListFacts> {
  const stored = tx.$queryRaw<Omit<ListFacts, "unprintable">[]>`
    ${PREPARED} WITH listed AS (SELECT place.id, person.* FROM "Participation" place,
      LATERAL (SELECT name, phone, email FROM "Person" WHERE id = place."personId" LIMIT 1) person WHERE place."eventId" = ${eventId})
    SELECT to_json(ARRAY(SELECT id FROM listed WHERE phone = '' AND email = '')) AS unreachable,
      to_json(ARRAY(SELECT json_agg(id) FROM listed WHERE phone <> '' GROUP BY name, phone HAVING count(*) > 1 ORDER BY name)) AS doubles,
      (SELECT coalesce(json_object_agg(id, mark), '{}') FROM listed JOIN "PrintedBadge" ON "participationId" = id) AS badges`
  const [[row], people] = await Promise.all([stored, participants])
  return {
    unreachable: [],
    doubles: [],
    badges: {},
    ...row,
    unprintable: unprintableIn(people, () => printFontCoverage("serif")),
  }
}
