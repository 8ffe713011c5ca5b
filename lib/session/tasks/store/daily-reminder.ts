import { daysLater, midnightOf, type Zone } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"

/**
 * A person gets one reminder a day, whatever the work and the event. Returns those of these participation ids that may be reminded now,
 * and counts them as reminded: call it only for people who have a reminder due, in the transaction that sends it. Safe on several servers.
 */
export async function claimDailyReminder(
  tx: Tx,
  participationIds: readonly string[],
  zone: Zone,
  now: Date,
): Promise<Set<string>> {
  if (participationIds.length === 0) return new Set()
  const today = midnightOf(now, zone)
  const rows = await tx.$queryRaw<{ id: string }[]>`
    WITH claimed AS (
      INSERT INTO "LastReminder" AS last ("personId", at)
      SELECT DISTINCT "personId", ${now}::timestamptz FROM "Participation" WHERE id = ANY(${participationIds}) ORDER BY 1
      ON CONFLICT ("personId") DO UPDATE SET at = excluded.at WHERE last.at < ${today}
      RETURNING "personId")
    SELECT id FROM "Participation" JOIN claimed USING ("personId") WHERE id = ANY(${participationIds})`
  return new Set(rows.map(({ id }) => id))
}

/** Days for which a reminder can still be today's in some zone. A time further ahead comes from a wrong clock. */
const KEPT_DAYS = 2

export const forgetPastReminders = (now: Date): Promise<unknown> =>
  db().lastReminder.deleteMany({
    where: {
      OR: [{ at: { lt: daysLater(now, -KEPT_DAYS, "UTC") } }, { at: { gt: daysLater(now, KEPT_DAYS, "UTC") } }],
    },
  })
