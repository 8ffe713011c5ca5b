import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Tx } from "@/lib/platform/db"

/** An owner with neither an account nor a link cannot accept a task, so telling them by hand is enough. Callers check permissions. */
export async function waiveAccepting(tx: Tx, tasks: readonly { id: string; ownerId: string }[]): Promise<void> {
  if (tasks.length === 0 || (await loadLinkAddress(tx)) !== null) return
  await tx.task.updateMany({
    where: { OR: [...tasks], needsAccepting: true, owner: { person: { users: { none: {} } } } },
    data: { needsAccepting: false },
  })
}
