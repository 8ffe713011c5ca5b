import type { Job } from "@/lib/core/contracts/noun"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { expiryBefore } from "../queries/entries"
import { mailKeyOf } from "./mail"

/** Deletes expired entries with their confirmation mails, and entries that nobody approved before their event ended. */
export async function purgeRegistrations(now: Date): Promise<void> {
  await db().$executeRaw`
    WITH gone AS (
      DELETE FROM "Registration" entry USING "Event" e WHERE e.id = entry."eventId"
        AND CASE WHEN state = 'PENDING' THEN e."endsOn" < ${dayAfter(dayOf(now, "UTC"), -1)} ELSE entry."createdAt" <= ${expiryBefore(now)} END
      RETURNING entry.id)
    DELETE FROM "OutboxMessage" WHERE "dedupeKey" IN (SELECT ${mailKeyOf("", "confirm")} || id FROM gone)`
}

export const jobs: readonly Job[] = [{ name: "registration_purge", everySeconds: 3600, run: purgeRegistrations }]
