import type { KeptRow } from "../schema/removed"
import type { RowChange, StepRules } from "../schema/rows"

/** Columns that only ever grow. Undo raises them, so that forms and programs notice it. */
export const COUNTERS: readonly string[] = ["revision", "draftRevision", "planRevision"]

/** The columns of a table's primary key. */
export type KeyOf = (table: string) => readonly string[]

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

export const rowOf = ({ was, becomes }: RowChange): KeptRow => becomes ?? was ?? {}

const nameOf = (table: string, row: KeptRow, keyOf: KeyOf): string =>
  [table, ...keyOf(table).map((column) => row[column])].join(" ").replaceAll(".", " ")

/** What remains of changes in their order: one for each row, from its first state to its last. A new key makes a new row. */
export function netChanges(changes: readonly RowChange[], keyOf: KeyOf): RowChange[] {
  const net = new Map<string, RowChange>()
  for (const { table, was, becomes } of changes) {
    if (was) {
      const name = nameOf(table, was, keyOf)
      net.set(name, { table, was, ...net.get(name), becomes: null })
    }
    if (becomes) {
      const name = nameOf(table, becomes, keyOf)
      net.set(name, { table, was: null, ...net.get(name), becomes })
    }
  }
  return [...net.values()].filter(({ was, becomes }) => !isSame(was, becomes))
}

/** The columns that a change has written, and that undo compares and takes back. */
export function changedColumns(change: RowChange, { spared }: Pick<StepRules, "spared">): string[] {
  const { table, was, becomes } = change
  const passed = [...COUNTERS, "updatedAt", "repliesAfter", "repliesThrough", ...(spared?.[table] ?? [])]
  return Object.keys(rowOf(change)).filter(
    (column) => !passed.includes(column) && !(was && becomes && isSame(was[column], becomes[column])),
  )
}

/** The rows and the parts of rows that changes have touched, as `needsOf` reads them. */
export const touchedBy = (changes: readonly RowChange[], keyOf: KeyOf, rules: Pick<StepRules, "spared">): string[] =>
  changes.flatMap((change) => {
    const name = nameOf(change.table, rowOf(change), keyOf)
    const columns = changedColumns(change, rules)
    if (columns.length === 0) return []
    return [name, ...(change.was && change.becomes ? columns.map((column) => `${name}.${column}`) : [])]
  })

/** The values of a column in the changed rows of a table, before and after. */
export const valuesIn = (changes: readonly RowChange[], table: string, column: string): string[] => [
  ...new Set(
    changes
      .flatMap((change) => (change.table === table ? [change.was?.[column], change.becomes?.[column]] : []))
      .filter((value) => typeof value === "string"),
  ),
]

/** The ids of these rows and of the records that they refer to, apart from their event. */
export const idsIn = (rows: readonly KeptRow[]): string[] => [
  ...new Set(
    rows
      .flatMap((row) => Object.entries(row))
      .filter(([column]) => /^id$|Id$/.test(column) && column !== "eventId")
      .map(([, value]) => value)
      .filter((value): value is string => typeof value === "string" && value !== ""),
  ),
]
