import type { Tx } from "@/lib/platform/db"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { type ChangeRecord, recordFormat } from "../schema/record"

export type StoredChange = { readonly id: string; readonly record: ChangeRecord }

/** `authorIds`: who may not check it; nobody once it is undone. */
export type Unpublished = StoredChange & { readonly authorIds: readonly string[]; readonly byName: string }

export const isToArrange = ({ record, authorIds }: Unpublished): boolean =>
  record.toArrange !== undefined && authorIds.length > 0

/** The changes that wait for a review to arrange them, oldest first. Callers check permissions. */
export async function loadUnarranged(tx: Tx, eventId: string): Promise<StoredChange[]> {
  const rows = await tx.$queryRaw<{ id: string; record: unknown }[]>`
    SELECT id, record FROM "LateChange"
    WHERE "eventId" = ${eventId} AND "undoneAt" IS NULL AND record->'toArrange' IS NOT NULL ORDER BY at, id`
  return rows.map(({ id, record }) => ({ id, record: recordFormat.open(record) }))
}

/** The late changes that the next version takes along, or those `ofVersion`, oldest first. Callers check permissions. */
export async function unpublishedRecords(
  tx: Tx,
  eventId: string,
  ofVersion?: readonly string[],
): Promise<Unpublished[]> {
  const rows = await tx.lateChange.findMany({
    where: { id: { in: ofVersion ? [...ofVersion] : await unpublishedChanges(tx, eventId) } },
    select: { id: true, record: true, byId: true, byName: true, undoneAt: true, undoneByName: true },
    orderBy: [{ at: "asc" }, { id: "asc" }],
  })
  return rows.map(({ id, record, byId, byName, undoneAt, undoneByName }) => ({
    id,
    record: recordFormat.open(record),
    authorIds: undoneAt ? [] : [byId],
    byName: undoneByName ?? byName,
  }))
}
