import type { RemovedRows } from "@/lib/core/undo-steps/schema/removed"
import { removeRows, takeRemoved } from "@/lib/core/undo-steps/store/remove-rows"
import type { Tx } from "@/lib/platform/db"

/**
 * Removes a tasks-only entry to make room for the same person's earlier entry, which has its own link.
 * Returns its tasks as rows to restore once the earlier entry is back. The undo steps of tasks follow.
 */
export async function replaceTaskEntry(
  tx: Tx,
  eventId: string,
  entryId: string,
  earlierId: string,
): Promise<RemovedRows> {
  await tx.personalLink.deleteMany({ where: { participationId: entryId } })
  await removeRows(tx, "Participation", [entryId])
  await tx.$executeRaw`
    UPDATE "Step" SET data = replace(data::text, ${entryId}, ${earlierId})::jsonb
    WHERE "eventId" = ${eventId} AND area = 'tasks' AND strpos(data::text, ${entryId}) > 0`
  return JSON.parse(JSON.stringify(takeRemoved(tx)).replaceAll(entryId, earlierId)) as RemovedRows
}
