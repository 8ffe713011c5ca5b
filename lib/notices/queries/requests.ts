import { db } from "@/lib/platform/db"
import { saidAbout } from "./receipts"

/**
 * The number of open requests for leave or a substitute, by event, that this user may decide on: not those they entered,
 * where a second person has to. Callers check permissions for each event.
 */
export async function openRequests(userId: string): Promise<Map<string, number>> {
  const rows = await db().$queryRaw<{ eventId: string; count: number }[]>`
    SELECT pa."eventId", count(*)::int AS count
    FROM "Presence" said JOIN "Participation" pa ON pa.id = said."participationId" JOIN "Event" e ON e.id = pa."eventId"
    WHERE said.decision = 'PENDING' AND said."endedAt" IS NULL
      AND (said."saidById" <> ${userId} OR e.settings->>'leaveNeedsSecondPerson' = 'false')
    GROUP BY pa."eventId"`
  return new Map(rows.map(({ eventId, count }) => [eventId, count]))
}

/** How many people have not answered the published plan. For callers that have asked the policy. */
export async function unansweredCount(eventId: string): Promise<number> {
  const [row] = await db().$queryRaw<{ count: number }[]>`
    SELECT count(*)::int AS count FROM (
      SELECT DISTINCT r."participationId" FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
      WHERE n."eventId" = ${eventId} AND n.kind = 'PUBLISHED' AND NOT EXISTS (SELECT FROM "Presence" said WHERE ${saidAbout})) silent`
  return row?.count ?? 0
}
