import { groupedBy } from "@/lib/kernel/grouped"
import { type Catalogue, catalogueOf, type ForeignKey, quotedNames } from "@/lib/platform/catalogue"
import type { Tx } from "@/lib/platform/db"
import { COUNTERS, changedColumns, rowOf } from "../rules/rows"
import type { KeptRow } from "../schema/removed"
import type { RowChange, StepRules } from "../schema/rows"
import { attempt, hasTarget, keptRows, type Part, partOf, sameRow } from "./kept-rows"

/** In this order, because a row that goes makes room for one that comes. */
const WAYS = ["delete", "update", "insert"] as const
type Way = (typeof WAYS)[number]

/** Rows that one statement takes back. `left`: as the step left them. `wanted`: as they are written. */
type Batch = { readonly way: Way; readonly written: readonly string[]; readonly left: Part; readonly wanted: Part }

const wayBack = ({ was, becomes }: RowChange): Way => (was ? (becomes ? "update" : "insert") : "delete")

function batchesOf(catalogue: Catalogue, changes: readonly RowChange[], rules: StepRules): Batch[] {
  const alike = groupedBy(changes, (change) => [change.table, wayBack(change), ...changedColumns(change, rules)].join())
  return [...alike.values()].flatMap((same) => {
    const first = same[0] as RowChange
    const left = partOf(catalogue, first.table, same.map(rowOf))
    if (!left) return []
    const written = changedColumns(first, rules).filter((column) => left.columns.includes(column))
    const rows = same.map((change) => change.was ?? rowOf(change))
    return { way: wayBack(first), written, left, wanted: { ...left, rows } }
  })
}

/** Locks the rows, and returns those that are no longer as the step left them. */
async function changedIn(tx: Tx, { way, written, left }: Batch): Promise<KeptRow[]> {
  if (way === "insert" || written.length === 0) return []
  const found = await tx.$queryRawUnsafe<{ place: bigint }[]>(
    `SELECT kept.ordinality AS place FROM jsonb_populate_recordset(NULL::"${left.table.name}", $1::jsonb) WITH ORDINALITY kept
    JOIN "${left.table.name}" stored ON ${sameRow(left)}
    WHERE ROW(${quotedNames(written, "stored")}) IS NOT DISTINCT FROM ROW(${quotedNames(written, "kept")}) FOR UPDATE OF stored`,
    JSON.stringify(left.rows),
  )
  const untouched = new Set(found.map(({ place }) => Number(place) - 1))
  return left.rows.filter((_, index) => !untouched.has(index))
}

/** The rows of these changes, as `rowOf` gives them, that are no longer as the changes left them. */
export async function changedSince(
  tx: Tx,
  catalogue: Catalogue,
  changes: readonly RowChange[],
  rules: StepRules,
): Promise<Set<KeptRow>> {
  const changed = new Set<KeptRow>()
  for (const batch of batchesOf(catalogue, changes, rules))
    for (const row of await changedIn(tx, batch)) changed.add(row)
  return changed
}

/**
 * A row is deleted only when nothing refers to it, and inserted only when all that it refers to is there. `withCycles`: optional
 * references between the rows of the batch do not count, so that rows which refer to each other go and come together.
 */
function statementOf({ foreignKeys }: Catalogue, { way, written, wanted }: Batch, withCycles: boolean): string {
  const { name } = wanted.table
  const isInBatch = (key: ForeignKey, values: string, columns: readonly string[]): string =>
    withCycles && key.table === key.target && key.onDelete === "clear"
      ? `(${values}) IN (SELECT ${quotedNames(columns, "kept")} FROM ${keptRows(wanted)})`
      : "false"
  if (way === "delete") {
    const unused = foreignKeys
      .filter(({ target }) => target === name)
      .map(
        (key) => `NOT EXISTS (SELECT FROM "${key.table}" other
          WHERE (${quotedNames(key.columns, "other")}) = (${quotedNames(key.targetColumns, "stored")})
            AND NOT ${isInBatch(key, quotedNames(wanted.table.key, "other"), wanted.table.key)})`,
      )
    return `DELETE FROM "${name}" stored USING ${keptRows(wanted)} WHERE ${[sameRow(wanted), ...unused].join(" AND ")}`
  }
  if (way === "update") {
    const raised = wanted.columns.filter((column) => COUNTERS.includes(column))
    const values = [
      ...written.map((column) => `"${column}" = kept."${column}"`),
      ...raised.map((column) => `"${column}" = stored."${column}" + 1`),
    ]
    return values.length === 0
      ? ""
      : `UPDATE "${name}" stored SET ${values.join()} FROM ${keptRows(wanted)} WHERE ${sameRow(wanted)}`
  }
  const owned = wanted.keys.map((key) => {
    const values = quotedNames(key.columns, "kept")
    return `(num_nulls(${values}) > 0 OR ${hasTarget(key)} OR ${isInBatch(key, values, key.targetColumns)})`
  })
  return `INSERT INTO "${name}" (${quotedNames(wanted.columns)}) OVERRIDING SYSTEM VALUE
    SELECT ${quotedNames(wanted.columns, "kept")} FROM ${keptRows(wanted)} WHERE ${["true", ...owned].join(" AND ")} ON CONFLICT DO NOTHING`
}

const singly = (batch: Batch): Batch[] =>
  batch.wanted.rows.map((row) => ({ ...batch, wanted: { ...batch.wanted, rows: [row] } }))

/** Writes what can be written, again and again, because one row may wait for another. Returns the batches that are not done. */
async function writeAll(tx: Tx, catalogue: Catalogue, batches: readonly Batch[]): Promise<Batch[]> {
  const waiting = new Map(batches.map((batch) => [batch, batch.wanted.rows.length]))
  // Cycles are tried only after a round in which nothing was written.
  for (let idleRounds = 0; idleRounds < 2; ) {
    let progress = false
    for (const way of WAYS)
      for (const [batch, count] of waiting) {
        if (batch.way !== way) continue
        const statement = statementOf(catalogue, batch, idleRounds > 0)
        const written = statement === "" ? 0 : await attempt(tx, statement, batch.wanted)
        progress ||= written > 0
        // The owner whose counter alone was raised may be gone.
        if (written >= count || batch.written.length === 0) waiting.delete(batch)
        else waiting.set(batch, count - written)
      }
    idleRounds = progress ? 0 : idleRounds + 1
  }
  return [...waiting.keys()]
}

/**
 * Takes changes of rows back. changed: these rows are no longer as they left them. blocked: a row that would go is in use, or the database refuses
 * one that would come back. After either the caller rolls back.
 */
export async function reverseRows(
  tx: Tx,
  changes: readonly RowChange[],
  rules: StepRules,
): Promise<"done" | { changed: KeptRow[] } | "blocked"> {
  const catalogue = await catalogueOf(tx)
  const batches = batchesOf(catalogue, changes, rules)
  for (const batch of batches) {
    const changed = await changedIn(tx, batch)
    if (changed.length > 0) return { changed }
  }
  const stuck = await writeAll(tx, catalogue, batches)
  if (stuck.length === 0) return "done"
  // Rows that take each other's unique values go through only one by one.
  const others = stuck.filter(({ way }) => way !== "update")
  const updates = stuck.filter(({ way }) => way === "update").flatMap(singly)
  return others.length === 0 && (await writeAll(tx, catalogue, updates)).length === 0 ? "done" : "blocked"
}
