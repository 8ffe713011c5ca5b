import { identifier } from "@/lib/core/directory/queries/references"
import type { UserActor } from "@/lib/kernel/actor"
import { db, PREPARED, type Tx } from "@/lib/platform/db"

/** The column of ExternalId that names a row of this table. */
export const targetOf = (table: string): "personId" | "rowId" => (table === "Person" ? "personId" : "rowId")

/** The account's own ids for these rows, by our ids. A person who was merged may have several, of which one is given. */
export async function externalIdsOf(
  actor: UserActor,
  table: string,
  ids: string[],
  tx: Tx = db(),
): Promise<Map<string, string>> {
  const target = identifier(targetOf(table))
  const rows = await tx.$queryRaw<{ id: string; externalId: string }[]>`
    ${PREPARED} SELECT wanted.id, own."externalId" FROM unnest(${ids}::text[]) wanted(id), LATERAL (
      SELECT min("externalId") FILTER (WHERE "userId" = ${actor.id} AND kind = ${table}) AS "externalId"
      FROM "ExternalId" WHERE ${target} = wanted.id) own
    WHERE own."externalId" IS NOT NULL`
  return new Map(rows.map(({ id, externalId }) => [id, externalId]))
}

/** Our ids by the account's own, for the rows that still exist. */
export async function rowIdsOf(
  actor: UserActor,
  table: string,
  externalIds: string[],
  tx: Tx = db(),
): Promise<Map<string, string>> {
  const rows = await tx.$queryRaw<{ id: string; externalId: string }[]>`
    SELECT named.id, own."externalId" FROM "ExternalId" own JOIN ${identifier(table)} named ON named.id = own.${identifier(targetOf(table))}
    WHERE own."userId" = ${actor.id} AND own.kind = ${table} AND own."externalId" = ANY(${externalIds})`
  return new Map(rows.map(({ id, externalId }) => [externalId, id]))
}
