import type { Tx } from "@/lib/platform/db"

/** More than the updates of one entry between a backup and its restore. */
const SKIPPED = 1000

/**
 * Makes the next update of these participants' calendar entries outrank those that a restored database has forgotten. It sends nothing.
 * Answers to a single meeting's present entry still count.
 */
export async function skipSequences(tx: Tx, participationIds: readonly string[]): Promise<void> {
  const places = { in: [...participationIds] }
  const skip = { increment: SKIPPED }
  await tx.invitation.updateMany({ where: { participationId: places }, data: { sequence: skip, rewordings: skip } })
  await tx.seriesInvitation.updateMany({
    where: { person: { participations: { some: { id: places } } } },
    data: { sequence: skip },
  })
}
