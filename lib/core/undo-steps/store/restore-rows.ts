import { catalogueOf, quotedNames } from "@/lib/platform/catalogue"
import type { Tx } from "@/lib/platform/db"
import type { RemovedRows } from "../schema/removed"
import { attempt, hasTarget, keptRows, type Part, partOf, sameRow } from "./kept-rows"

/** Inserts the rows whose place is free and whose owners exist. A reference that may be empty is left so while its target is missing. */
function insert(tx: Tx, part: Part): Promise<number> {
  const values = part.columns.map((column) => {
    const key = part.keys.find(({ onDelete, columns }) => onDelete === "clear" && columns.includes(column))
    return key ? `CASE WHEN ${hasTarget(key)} THEN kept."${column}" END` : `kept."${column}"`
  })
  const needed = part.keys
    .filter(({ onDelete }) => onDelete !== "clear")
    .map((key) => `(num_nulls(${quotedNames(key.columns, "kept")}) > 0 OR ${hasTarget(key)})`)
  const statement = `INSERT INTO "${part.table.name}" (${quotedNames(part.columns)}) OVERRIDING SYSTEM VALUE
    SELECT ${values.join(", ")} FROM ${keptRows(part)} WHERE ${["true", ...needed].join(" AND ")} ON CONFLICT DO NOTHING`
  return attempt(tx, statement, part)
}

/** Fills references that are empty. What somebody has filled since stays. */
async function refer(tx: Tx, part: Part): Promise<void> {
  for (const key of part.keys.filter(({ onDelete }) => onDelete === "clear")) {
    const statement = `UPDATE "${key.table}" stored SET (${quotedNames(key.columns)}) = ROW(${quotedNames(key.columns, "kept")})
      FROM ${keptRows(part)}
      WHERE ${sameRow(part)} AND num_nonnulls(${quotedNames(key.columns, "stored")}) = 0 AND ${hasTarget(key)}`
    await attempt(tx, statement, part)
  }
}

/** Brings back as much as it can of what `removeRows` removed. `missingRows` tells what is left. */
export async function restoreRows(tx: Tx, { deleted, cleared }: RemovedRows): Promise<void> {
  if (deleted.length === 0) return
  const catalogue = await catalogueOf(tx)
  const partsOf = (kept: RemovedRows["deleted"]): Part[] =>
    kept.map(({ table, rows }) => partOf(catalogue, table, rows)).filter((part) => part !== null)
  const waiting = new Map(partsOf(deleted).map((part) => [part, part.rows.length]))
  // A row may need one that comes later in the list.
  for (let progress = true; progress; ) {
    progress = false
    for (const [part, left] of waiting) {
      const written = left > 0 ? await insert(tx, part) : 0
      waiting.set(part, left - written)
      if (written > 0) progress = true
    }
  }
  for (const part of partsOf(cleared)) await refer(tx, part)
}

async function isBack(tx: Tx, part: Part): Promise<boolean> {
  const columns = [...part.table.key, ...part.keys.flatMap((key) => key.columns)]
  const [found] = await tx.$queryRawUnsafe<{ count: number }[]>(
    `SELECT count(*)::int FROM ${keptRows(part)} JOIN "${part.table.name}" stored ON ${sameRow(part)}
    WHERE ROW(${quotedNames(columns, "stored")}) IS NOT DISTINCT FROM ROW(${quotedNames(columns, "kept")})`,
    JSON.stringify(part.rows),
  )
  return found?.count === part.rows.length
}

/** The tables in which a removed row is not back, or does not refer to what it did. */
export async function missingRows(tx: Tx, { deleted, cleared, unkept }: RemovedRows): Promise<string[]> {
  const missing = new Set(unkept)
  if (deleted.length === 0) return [...missing]
  const catalogue = await catalogueOf(tx)
  for (const { table, rows } of [...deleted, ...cleared]) {
    const part = partOf(catalogue, table, rows)
    if (!part || !(await isBack(tx, part))) missing.add(table)
  }
  return [...missing]
}
