import type { Outcome } from "@/lib/kernel/outcome"
import { Recent } from "@/lib/kernel/recent"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { inTurn } from "@/lib/platform/in-turn"

const queues = new Recent<ReturnType<typeof inTurn>>(100)

/**
 * `inTransaction` for what many people send at once. Such transactions take turns on their event's lock anyway. Queued here, they
 * neither use up the connections nor time out waiting for one.
 */
export function inQueuedTransaction<T extends Outcome<unknown>>(key: string, work: (tx: Tx) => Promise<T>): Promise<T> {
  const queue = queues.get(key) ?? queues.set(key, inTurn())
  return queue(() => inTransaction(work))
}
