import type { Tx } from "@/lib/platform/db"

/** The deadline for replies to the published plan, unless it has passed. Callers check permissions. */
export async function loadReplyDeadline(tx: Tx, eventId: string, now: Date): Promise<Date | null> {
  const where = { eventId, kind: "PUBLISHED" as const, answerBy: { not: null } }
  const notice = await tx.notice.findFirst({ where, select: { answerBy: true }, orderBy: { id: "desc" } })
  return notice?.answerBy && notice.answerBy > now ? notice.answerBy : null
}
