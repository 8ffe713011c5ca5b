import { daysLater, midnightOf, type Zone } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"

/** A person gets one reminder a day, whatever the work and the event. Returns those of these participation ids that have had none today. */
export async function loadUnreminded(
  tx: Tx,
  participationIds: readonly string[],
  zone: Zone,
  now: Date,
): Promise<Set<string>> {
  if (participationIds.length === 0) return new Set()
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "Participation" LEFT JOIN "LastReminder" USING ("personId")
    WHERE id = ANY(${participationIds}) AND coalesce(at < ${midnightOf(now, zone)}, true)`
  return new Set(rows.map(({ id }) => id))
}

export async function markReminded(tx: Tx, participationIds: readonly string[], now: Date): Promise<void> {
  if (participationIds.length === 0) return
  await tx.$executeRaw`
    INSERT INTO "LastReminder" ("personId", at)
    SELECT DISTINCT "personId", ${now}::timestamptz FROM "Participation" WHERE id = ANY(${participationIds}) ORDER BY 1
    ON CONFLICT ("personId") DO UPDATE SET at = excluded.at`
}

/** Days for which a reminder can still be today's in some zone. A time further ahead comes from a wrong clock. */
const KEPT_DAYS = 2

export const forgetPastReminders = (now: Date): Promise<unknown> =>
  db().lastReminder.deleteMany({
    where: {
      OR: [{ at: { lt: daysLater(now, -KEPT_DAYS, "UTC") } }, { at: { gt: daysLater(now, KEPT_DAYS, "UTC") } }],
    },
  })
