import { idsIn } from "./columns"
import {
  type AnyRow,
  type AnyRows,
  fileColumnsOf,
  inFileOrder,
  type NamedColumn,
  referencesOf,
  type Table,
  type Tables,
} from "./table"

/** The first of these that a column's schema takes is its empty value. `undefined` stands for its default. */
const EMPTY_VALUES = [null, undefined, "", [], {}, 0, false, "…"]

/** Empties the values of a column. */
export function emptier({ name, schema }: NamedColumn): () => unknown {
  const fitting = EMPTY_VALUES.map((value) => schema.safeParse(value)).find(({ success }) => success)
  if (!fitting) throw new Error(`the column ${name} cannot be emptied: give its schema a default`)
  return () => fitting.data
}

/** The ids of the office's rows that the event's rows refer to, themselves or through other rows of the office. */
function usedIds(order: readonly [string, Table][], rows: AnyRows): Set<unknown> {
  const used = new Set<unknown>()
  for (const [name, table] of [...order].reverse()) {
    const references = referencesOf(table)
    for (const row of rows[name] ?? [])
      if (!table.belongsTo || used.has(row.id))
        for (const column of references) for (const id of idsIn(row[column.name])) used.add(id)
  }
  return used
}

/**
 * The rows of the plan, without those that `leaves` names. What needs a row that is left out goes with it, as its foreign key says,
 * and so do the rows of the office that nothing uses any more.
 */
export function planRows(tables: Tables, given: AnyRows, leaves: (table: Table, row: AnyRow) => boolean): AnyRows {
  const order = inFileOrder(tables)
  const rows: Record<string, readonly AnyRow[]> = {}
  for (const [name, table] of order)
    rows[name] = table.kind === "plan" ? (given[name] ?? []).filter((row) => !leaves(table, row)) : []
  const countOf = (): number => Object.values(rows).reduce((sum, { length }) => sum + length, 0)
  for (let before = -1; before !== countOf(); ) {
    before = countOf()
    const used = usedIds(order, rows)
    const present = new Set(Object.values(rows).flatMap((list) => list.map(({ id }) => id)))
    for (const [name, table] of order) {
      const references = referencesOf(table)
      rows[name] = (rows[name] ?? []).flatMap((row): AnyRow[] => {
        if (table.belongsTo && !table.comesWith && !used.has(row.id)) return []
        const broken = references.filter((column) => idsIn(row[column.name]).some((id) => !present.has(id)))
        if (broken.some(({ cascades, schema }) => cascades || !schema.safeParse(null).success)) return []
        return [
          broken.length > 0 ? { ...row, ...Object.fromEntries(broken.map((column) => [column.name, null])) } : row,
        ]
      })
    }
  }
  return rows
}

type Change = (value: unknown) => unknown

/** Changes each value of a table's row by what `changeOf` gives for its column. */
export function rowChanger(table: Table, changeOf: (column: NamedColumn) => Change | null): (row: AnyRow) => AnyRow {
  const changes = fileColumnsOf(table).flatMap((column) => {
    const change = changeOf(column)
    return change ? [{ name: column.name, change }] : []
  })
  return (row) => ({ ...row, ...Object.fromEntries(changes.map(({ name, change }) => [name, change(row[name])])) })
}
