import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { NEEDS_NO_PLACE } from "./attendees"

/** SQL: the names of the options for which `place` waits. */
export const WAITED_FOR = Prisma.sql`ARRAY(SELECT CASE WHEN q.kind = 'YES_NO' THEN q.label ELSE o.label END
  FROM "QuestionAnswer" a JOIN "QuestionOption" o ON o.id = a."optionId" JOIN "Question" q ON q.id = a."questionId"
  WHERE a."participationId" = place.id AND a."isWaiting" AND NOT ${NEEDS_NO_PLACE} ORDER BY a.id)`

/** The same by participation id, for everybody of an event who waits for an option. Callers check permissions. */
export async function loadWaitedFor(tx: Tx, eventId: string): Promise<Map<string, string[]>> {
  const rows = await tx.$queryRaw<{ id: string; titles: string[] }[]>`
    SELECT place.id, ${WAITED_FOR} AS titles FROM "Participation" place
    WHERE place."eventId" = ${eventId} AND place.id IN (SELECT "participationId" FROM "QuestionAnswer" WHERE "isWaiting")`
  return new Map(rows.map(({ id, titles }) => [id, titles]))
}
