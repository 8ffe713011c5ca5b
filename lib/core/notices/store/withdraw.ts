import type { Tx } from "@/lib/platform/db"

/**
 * Takes back, in the caller's transaction, the alarms and requests whose cause has ended: what nobody has passed on, and what has not
 * left the outbox. `keys`: those of their rounds, or the beginning of them.
 */
export async function withdrawRounds(tx: Tx, keys: readonly string[]): Promise<void> {
  if (keys.length === 0) return
  const OR = keys.map((startsWith) => ({ round: { startsWith } }))
  await tx.handMessage.deleteMany({ where: { OR, toldAt: null } })
  await tx.outboxMessage.deleteMany({ where: { OR, sentAt: null, failedAt: null, lockedUntil: null } })
}
