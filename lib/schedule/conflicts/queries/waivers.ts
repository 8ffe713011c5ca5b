import { inForce } from "@/lib/core/findings/rules/cover"
import type { Cover } from "@/lib/core/findings/schema"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { readOncePerPage } from "@/lib/platform/read-once"

/** Who waived a finding, why, when, and until when (null = without end). */
export type WaivedBy = Cover & { reason: string; userName: string; at: Date; until: Date | null }

const readWaivers = readOncePerPage((tx, eventId: string) => tx.waiver.findMany({ where: { eventId } }))

/**
 * The waivers of an event that are valid now, by the key of the finding. A waiver ends on its date, or when the finding
 * changes by more than losing members. Callers check permissions.
 */
export async function waiversInForce(
  eventId: string,
  tx: Tx,
  now: Date = clock.now(),
): Promise<ReadonlyMap<string, WaivedBy>> {
  const rows = await readWaivers(tx, eventId)
  return new Map(
    rows
      .filter((row) => inForce(row, now))
      .map(({ findingKey, members, reason, userName, createdAt: at, until }) => [
        findingKey,
        { findingKey, members, reason, userName, at, until },
      ]),
  )
}
