import { db } from "@/lib/platform/db"
import { TAKES_PART } from "./receipts"
import { saidAbout } from "./said-about"

/** How many people have not answered the published plan. For callers that have asked the policy. */
export async function unansweredCount(eventId: string): Promise<number> {
  const [row] = await db().$queryRaw<{ count: number }[]>`
    SELECT count(*)::int AS count FROM (
      SELECT DISTINCT r."participationId" FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
      WHERE n."eventId" = ${eventId} AND n.kind = 'PUBLISHED' AND n."wantsAnswer" AND ${TAKES_PART}
        AND NOT EXISTS (SELECT FROM "Presence" said WHERE ${saidAbout})) silent`
  return row?.count ?? 0
}

/** Whether an answer to one of these copies would replace the person's leave or substitute, pending or approved. */
export async function replacesAbsence(participationId: string, recipientIds: readonly string[]): Promise<boolean> {
  const found = await db().$queryRaw<unknown[]>`
    SELECT 1 FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId" JOIN "Presence" said ON ${saidAbout}
    WHERE r."participationId" = ${participationId} AND r.id = ANY(${recipientIds}::text[])
      AND said.answer <> 'ATTEND' AND said.decision IS DISTINCT FROM 'REFUSED'`
  return found.length > 0
}
