import type { Tx } from "@/lib/platform/db"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { type ChangeRecord, recordFormat } from "../schema/record"

/** `authorIds`: who may not check it. */
export type Unpublished = { readonly id: string; readonly record: ChangeRecord; readonly authorIds: readonly string[] }

/** The late changes that the next version takes along, or those `ofVersion`, oldest first. Callers check permissions. */
export async function unpublishedRecords(
  tx: Tx,
  eventId: string,
  ofVersion?: readonly string[],
): Promise<Unpublished[]> {
  const rows = await tx.lateChange.findMany({
    where: { id: { in: ofVersion ? [...ofVersion] : await unpublishedChanges(tx, eventId) } },
    select: { id: true, record: true, byId: true, undoneAt: true },
    orderBy: [{ at: "asc" }, { id: "asc" }],
  })
  return rows.map(({ id, record, byId, undoneAt }) => ({
    id,
    record: recordFormat.open(record),
    authorIds: undoneAt ? [] : [byId],
  }))
}
