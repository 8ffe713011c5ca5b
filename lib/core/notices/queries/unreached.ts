import { db } from "@/lib/platform/db"
import { REACH } from "./receipts"

/** How many people have been reached by none of their notices, in those of these events that have any. Callers check permissions. */
export async function unreachedCounts(eventIds: readonly string[]): Promise<Map<string, number>> {
  if (eventIds.length === 0) return new Map()
  const rows = await db().$queryRaw<{ eventId: string; count: number }[]>`
    SELECT "eventId", count(*)::int AS count FROM (
      SELECT n."eventId" FROM "Notice" n JOIN "NoticeRecipient" r ON r."noticeId" = n.id
      WHERE n."eventId" = ANY(${[...eventIds]}) GROUP BY n."eventId", r."participationId" HAVING bool_and(${REACH} = 'none')) people
    GROUP BY "eventId"`
  return new Map(rows.map(({ eventId, count }) => [eventId, count]))
}
