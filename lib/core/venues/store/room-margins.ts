import { AS_PUBLISHED } from "@/lib/core/holds/schema"
import type { Tx } from "@/lib/platform/db"

type Margins = { setUpMinutes: number; clearAwayMinutes: number }

/**
 * Applies new set-up and clear-away times to the existing holds of a locked room. Returns false, without writing anything,
 * when two holds would overlap.
 */
export async function changeMargins(tx: Tx, room: Margins & { id: string }, next: Margins): Promise<boolean> {
  const earlier = next.setUpMinutes - room.setUpMinutes
  const later = next.clearAwayMinutes - room.clearAwayMinutes
  if (earlier === 0 && later === 0) return true
  const [found] = await tx.$queryRaw<{ clash: boolean }[]>`
    WITH held AS (
      SELECT "from" - make_interval(mins => CASE WHEN moves THEN ${earlier}::int ELSE 0 END) AS since,
             "to" + make_interval(mins => CASE WHEN moves THEN ${later}::int ELSE 0 END) AS till
      FROM (SELECT "from", "to", cause IN ('MEETING', 'BOOKING') AND role <> ${AS_PUBLISHED} AS moves FROM "Occupancy"
            WHERE exclusive AND "subjectKind" = 'ROOM' AND "subjectId" = ${room.id}) standing)
    SELECT EXISTS (SELECT 1 FROM (SELECT till, lead(since) OVER (ORDER BY since) AS following FROM held) pairs
                   WHERE till > following) AS clash`
  if (found?.clash) return false
  // Shrinks first, then extends, so that there is no temporary overlap.
  const steps = [
    [Math.min(earlier, 0), Math.min(later, 0)],
    [Math.max(earlier, 0), Math.max(later, 0)],
  ] as const
  for (const [before, after] of steps) {
    if (before === 0 && after === 0) continue
    await tx.$executeRaw`
      UPDATE "Occupancy"
      SET "from" = "from" - make_interval(mins => ${before}::int), "to" = "to" + make_interval(mins => ${after}::int)
      WHERE "subjectKind" = 'ROOM' AND "subjectId" = ${room.id} AND cause IN ('MEETING', 'BOOKING') AND role <> ${AS_PUBLISHED}`
  }
  return true
}
