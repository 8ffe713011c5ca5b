import type { UserActor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { targetOf } from "../queries/external-ids"

/** Gives rows the account's own ids, in place of those that they had. Callers have checked that no other row has one of them. */
export async function setExternalIds(
  tx: Tx,
  actor: UserActor,
  table: string,
  rows: readonly { id: string; externalId: string | null }[],
): Promise<void> {
  if (rows.length === 0) return
  const own = { userId: actor.id, kind: table }
  const target = targetOf(table)
  const data = rows.flatMap(({ id, externalId }) => (externalId === null ? [] : { ...own, externalId, [target]: id }))
  const replaced = [
    { [target]: { in: rows.map(({ id }) => id) } },
    { externalId: { in: data.map(({ externalId }) => externalId) } },
  ]
  const known = await tx.externalId.findMany({ where: { ...own, OR: replaced } })
  const wanted = new Map(rows.map(({ id, externalId }) => [externalId, id]))
  const stale = known.filter((row) => wanted.get(row.externalId) !== row[target]).map(({ externalId }) => externalId)
  if (stale.length > 0) await tx.externalId.deleteMany({ where: { ...own, externalId: { in: stale } } })
  await tx.externalId.createMany({ data, skipDuplicates: true })
}
