import type { Job } from "@/lib/core/contracts/noun"
import { db } from "@/lib/platform/db"
import { ANSWER_HOURS } from "../schema"

/** A filter for the calls whose Idempotency-Key is free again. */
export const lapsedCalls = (now: Date) => ({ at: { lt: new Date(now.getTime() - ANSWER_HOURS * 3_600_000) } })

/** Deletes old answers, and all but the newest change of each row. */
async function tidy(now: Date): Promise<void> {
  await db().apiCall.deleteMany({ where: lapsedCalls(now) })
  await db().$executeRaw`
    DELETE FROM "ApiChange" WHERE id IN (
      SELECT id FROM (SELECT id, row_number() OVER (PARTITION BY kind, "rowId" ORDER BY at DESC, id) AS age FROM "ApiChange") ranked
      WHERE age > 1)`
}

export const jobs: readonly Job[] = [{ name: "api_tidy", everySeconds: 3600, run: tidy }]
