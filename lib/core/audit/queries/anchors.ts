import type { Actor } from "@/lib/kernel/actor"
import { officeZone } from "@/lib/kernel/office-profile"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { mayReadAudit } from "../policy"
import { anchorText } from "../rules/chain"

/** The last seal of a day, to be kept on paper. */
export type Anchor = {
  readonly day: string
  /** Entries sealed on that day. */
  readonly entries: number
  /** Number of the day's last seal. */
  readonly seal: number
  readonly code: string
}

/** The check codes of the last days with entries, newest first. Null when the actor may not read the audit log. */
export async function anchorsFor(actor: Actor, days = 31): Promise<Anchor[] | null> {
  if (!mayReadAudit(actor)) return null
  const rows = await db().$queryRaw<{ sealedAt: Date; number: number; hash: Uint8Array; entries: number }[]>`
    SELECT last."sealedAt", last.number, last.hash, day.entries
    FROM (SELECT max(number) AS number, sum(count)::int AS entries FROM "AuditSeal"
      GROUP BY ("sealedAt" AT TIME ZONE ${officeZone()})::date ORDER BY 1 DESC LIMIT ${days}) day
    JOIN "AuditSeal" last ON last.number = day.number ORDER BY last.number DESC`
  return rows.map(({ sealedAt, number, hash, entries }) => ({
    day: dayOf(sealedAt, officeZone()),
    entries,
    seal: number,
    code: anchorText(hash),
  }))
}
