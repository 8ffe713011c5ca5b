import { Prisma } from "@/lib/generated/prisma/client"
import { db } from "@/lib/platform/db"
import { eventsOfMessages, IS_DERIVED, stillWaits } from "./by-hand"
import { REACH } from "./receipts"
import { saidAbout } from "./said-about"

const IS_REACHED = Prisma.sql`(${REACH} <> 'none'
  OR EXISTS (SELECT FROM "Presence" said WHERE ${saidAbout} AND said."saidAt" > n."createdAt"))`

/**
 * Those of these events in which somebody does not know what was sent: their newest call to it has not reached them, or they are on
 * the list 待通知. Callers check permissions.
 */
export async function eventsWithUnreached(eventIds: readonly string[], now: Date): Promise<Set<string>> {
  if (eventIds.length === 0) return new Set()
  const rows = await db().$queryRaw<{ eventId: string }[]>`
    SELECT DISTINCT "eventId" FROM (
      SELECT DISTINCT ON (r."participationId") n."eventId", n."wantsAnswer" AND NOT ${IS_REACHED} AS "isUnreached"
      FROM "Notice" n JOIN "NoticeRecipient" r ON r."noticeId" = n.id
      WHERE n."eventId" = ANY(${[...eventIds]}) AND n.kind = 'PUBLISHED' ORDER BY r."participationId", n.id DESC) newest
    WHERE "isUnreached"`
  // Any other derived message may have nothing left to say.
  const hasText = Prisma.sql`(m.kind = 'notice' OR NOT ${IS_DERIVED})`
  const waiting = await eventsOfMessages(
    db(),
    Prisma.sql`e.id = ANY(${[...eventIds]}) AND ${hasText} AND ${stillWaits(now)}`,
  )
  return new Set([...rows.map(({ eventId }) => eventId), ...waiting])
}

/** The ids of those whom their newest notice about the plan has reached, or who have answered since. Callers check permissions. */
export async function reachedByPlan(eventId: string): Promise<Set<string>> {
  const rows = await db().$queryRaw<{ id: string; isReached: boolean }[]>`
    SELECT DISTINCT ON (r."participationId") r."participationId" AS id, ${IS_REACHED} AS "isReached"
    FROM "Notice" n JOIN "NoticeRecipient" r ON r."noticeId" = n.id
    WHERE n."eventId" = ${eventId} AND n.kind = 'PUBLISHED' ORDER BY r."participationId", n.id DESC`
  return new Set(rows.filter(({ isReached }) => isReached).map(({ id }) => id))
}
