import { type Catalogue, type ForeignKey, quotedNames, type TableShape } from "@/lib/platform/catalogue"
import type { Tx } from "@/lib/platform/db"
import { isRefusedData } from "@/lib/platform/db-errors"
import type { KeptRow } from "../schema/removed"

/** Kept rows of a table that the database still has. `columns`: those that both have, since an upgrade may lie between. */
export type Part = {
  table: TableShape
  columns: readonly string[]
  rows: readonly KeptRow[]
  keys: readonly ForeignKey[]
}

export function partOf({ tables, foreignKeys }: Catalogue, name: string, rows: readonly KeptRow[]): Part | null {
  const table = tables.get(name)
  if (!table) return null
  const columns = table.columns.filter((column) => column in (rows[0] ?? {}))
  const keys = foreignKeys.filter((key) => key.table === name && key.columns.every((part) => columns.includes(part)))
  return { table, columns, rows, keys }
}

// In these statements `kept` is a row as it was, and `stored` the row as it is.
export const keptRows = ({ table }: Part): string => `jsonb_populate_recordset(NULL::"${table.name}", $1::jsonb) kept`
export const sameRow = ({ table }: Part): string =>
  `(${quotedNames(table.key, "stored")}) = (${quotedNames(table.key, "kept")})`
export const hasTarget = ({ columns, target, targetColumns }: ForeignKey): string =>
  `EXISTS (SELECT FROM "${target}" target WHERE (${quotedNames(targetColumns, "target")}) = (${quotedNames(columns, "kept")}))`

/** Returns how many rows were written: none when the database refuses one. */
export async function attempt(tx: Tx, statement: string, { rows }: Part): Promise<number> {
  await tx.$executeRaw`SAVEPOINT restoring`
  const written = await tx.$executeRawUnsafe(statement, JSON.stringify(rows)).catch(async (error: unknown) => {
    if (!isRefusedData(error)) throw error
    await tx.$executeRaw`ROLLBACK TO SAVEPOINT restoring`
    return 0
  })
  await tx.$executeRaw`RELEASE SAVEPOINT restoring`
  return written
}
