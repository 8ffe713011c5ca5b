import type { Tx } from "@/lib/platform/db"

type Copy = { readonly noticeId: string; readonly participationId: string }

/**
 * Deletes unread copies of changes that were reversed before anybody told them. Receipts, calls and findings then go by the reader's
 * previous notice. A reader who has no other keeps them.
 */
export async function dropNeedlessCopies(tx: Tx, copies: readonly Copy[]): Promise<void> {
  if (copies.length === 0) return
  await tx.$executeRaw`
    WITH needless AS (
      SELECT r.id FROM json_to_recordset(${JSON.stringify(copies)}::json) asked("noticeId" text, "participationId" text)
        JOIN "NoticeRecipient" r USING ("noticeId", "participationId")
      WHERE r."readAt" IS NULL AND r."mailedAt" IS NULL)
    DELETE FROM "NoticeRecipient" r WHERE r.id IN (SELECT id FROM needless) AND EXISTS (
      SELECT FROM "NoticeRecipient" other JOIN "Notice" n ON n.id = other."noticeId" AND n.kind = 'PUBLISHED'
      WHERE other."participationId" = r."participationId" AND other.id NOT IN (SELECT id FROM needless))`
}
