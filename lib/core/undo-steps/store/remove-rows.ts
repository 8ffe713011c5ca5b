import { pick } from "@/lib/kernel/pick"
import { catalogueOf, type ForeignKey, quotedNames } from "@/lib/platform/catalogue"
import type { Tx } from "@/lib/platform/db"
import { deletedFrom, KEPT_ROWS_MB, type KeptRow, type RemovedRows } from "../schema/removed"

type Removal = { readonly removed: RemovedRows; bytesLeft: number }
type Reference = Omit<ForeignKey, "onDelete">

const removals = new WeakMap<Tx, Removal>()

/** What `removeRows` has removed in this transaction since this was called last. */
export function takeRemoved(tx: Tx): RemovedRows | undefined {
  const removal = removals.get(tx)
  removals.delete(tx)
  return removal?.removed
}

/** The rows that refer to those in `$1`. */
const referring = ({ table, columns, target, targetColumns }: Reference): string => `
  FROM "${table}" WHERE (${quotedNames(columns)}) IN (
    SELECT ${quotedNames(targetColumns, "target")} FROM jsonb_populate_recordset(NULL::"${target}", $1::jsonb) target)`

/** Locks and reads the rows that refer to `targets`. When they do not fit, their table is noted and none is returned. */
async function readRows(
  tx: Tx,
  removal: Removal,
  reference: Reference,
  targets: readonly KeptRow[],
  columns: string,
): Promise<KeptRow[]> {
  const [found] = await tx.$queryRawUnsafe<{ bytes: number; rows: KeptRow[] | null }[]>(
    `WITH found AS (SELECT to_json(chosen) AS line FROM (SELECT ${columns} ${referring(reference)} FOR UPDATE) chosen)
    SELECT bytes, CASE WHEN bytes <= $2::float8 THEN (SELECT coalesce(json_agg(line), '[]') FROM found) END AS rows
    FROM (SELECT coalesce(sum(octet_length(line::text)), 0)::float8 AS bytes FROM found) size`,
    JSON.stringify(targets.map((row) => pick(row, reference.targetColumns))),
    removal.bytesLeft,
  )
  if (found?.rows) removal.bytesLeft -= found.bytes
  else removal.removed.unkept.push(reference.table)
  return found?.rows ?? []
}

/**
 * Deletes rows by their ids, and remembers them with all that the database deletes or empties with them. The next `recordUndoStep` of the
 * transaction stores that in its step, and `restoreRows` brings it back.
 */
export async function removeRows(tx: Tx, table: string, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return
  const { tables, foreignKeys } = await catalogueOf(tx)
  const removal = removals.get(tx) ?? {
    removed: { deleted: [], cleared: [], unkept: [] },
    bytesLeft: KEPT_ROWS_MB * 2 ** 20,
  }
  removals.set(tx, removal)
  const { deleted, cleared } = removal.removed
  const keyOf = (name: string): readonly string[] => tables.get(name)?.key ?? []
  const root: ForeignKey = { table, columns: ["id"], target: table, targetColumns: ["id"], onDelete: "cascade" }
  // The list grows while it is walked, so what is nearest to the deleted rows is kept first.
  const waiting: [ForeignKey, KeptRow[]][] = [[root, ids.map((id) => ({ id }))]]
  for (const [reference, targets] of waiting) {
    const { table: name, columns } = reference
    if (reference.onDelete === "clear") {
      const wanted = quotedNames([...new Set([...keyOf(name), ...columns])])
      const rows = await readRows(tx, removal, reference, targets, wanted)
      if (rows.length > 0) cleared.push({ table: name, columns: [...columns], rows })
      continue
    }
    const identity = (row: KeptRow): string => JSON.stringify(pick(row, keyOf(name)))
    const known = new Set(deletedFrom(removal.removed, name).map(identity))
    const rows = (await readRows(tx, removal, reference, targets, "*")).filter((row) => !known.has(identity(row)))
    if (rows.length === 0) continue
    deleted.push({ table: name, rows })
    for (const key of foreignKeys) if (key.target === name && key.onDelete !== "refuse") waiting.push([key, rows])
  }
  await tx.$executeRawUnsafe(`DELETE FROM "${table}" WHERE id = ANY($1)`, [...ids])
}

/** The tables that have a row which refers to one of these. */
export async function referringTables(tx: Tx, table: string, ids: readonly string[]): Promise<string[]> {
  const { foreignKeys } = await catalogueOf(tx)
  const questions = foreignKeys
    .filter(({ target }) => target === table)
    .map((key) => `SELECT '${key.table}' AS name WHERE EXISTS (SELECT ${referring(key)})`)
  if (questions.length === 0) return []
  const targets = JSON.stringify(ids.map((id) => ({ id })))
  const found = await tx.$queryRawUnsafe<{ name: string }[]>(questions.join(" UNION "), targets)
  return found.map(({ name }) => name)
}

/** Those of these ids to which a row refers, unless it is in one of the tables `except`. */
export async function referredTo(
  tx: Tx,
  table: string,
  ids: readonly string[],
  except: readonly string[],
): Promise<string[]> {
  const { foreignKeys } = await catalogueOf(tx)
  const questions = foreignKeys.flatMap(({ table: other, target, columns, targetColumns }) => {
    const column = columns[targetColumns.indexOf("id")]
    return target === table && column && !except.includes(other)
      ? `SELECT "${column}" AS id FROM "${other}" WHERE "${column}" = ANY($1::text[])`
      : []
  })
  if (questions.length === 0) return []
  return (await tx.$queryRawUnsafe<{ id: string }[]>(questions.join(" UNION "), ids)).map(({ id }) => id)
}
