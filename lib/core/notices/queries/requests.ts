import { db } from "@/lib/platform/db"
import { saidAbout } from "./receipts"

/** How many people have not answered the published plan. For callers that have asked the policy. */
export async function unansweredCount(eventId: string): Promise<number> {
  const [row] = await db().$queryRaw<{ count: number }[]>`
    SELECT count(*)::int AS count FROM (
      SELECT DISTINCT r."participationId" FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
      WHERE n."eventId" = ${eventId} AND n.kind = 'PUBLISHED' AND n."wantsAnswer"
        AND NOT EXISTS (SELECT FROM "Presence" said WHERE ${saidAbout})) silent`
  return row?.count ?? 0
}
