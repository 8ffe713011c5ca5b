import type { Facts } from "@/lib/core/contracts/facts"
import { groupedBy } from "@/lib/kernel/grouped"
import { columnList, rowsInFile } from "@/lib/kernel/tables/selection"
import { fileColumnsOf, inFileOrder, type Rows, type Tables } from "@/lib/kernel/tables/table"
import { db, PREPARED, type Tx } from "@/lib/platform/db"

type ByTable<Value> = Readonly<Record<string, Value>>

/** For each table, the columns that any of these facts read. */
export function columnsRead(tables: Tables, facts: readonly Pick<Facts, "reads">[]): Record<string, string[]> {
  const asked = groupedBy(
    facts.flatMap(({ reads }) => Object.entries(reads)),
    ([name]) => name,
  )
  const entries = Object.entries(tables).map(([name, table]): [string, string[]] => {
    const all = fileColumnsOf(table).map((column) => column.name)
    const columns = (asked.get(name) ?? []).flatMap(([, wanted]) => (wanted === "all" ? all : wanted))
    const revision = /\brevision\b/.test(table.internal ?? "") ? ["revision"] : []
    return [name, [...new Set([...columns, ...revision])]]
  })
  return Object.fromEntries(entries.filter(([name]) => asked.has(name)))
}

type Selection = { columns?: ByTable<readonly string[]>; where?: ByTable<string>; only?: readonly string[]; tx?: Tx }

/**
 * The rows of an event as its file holds them, read in one statement so that all are of one moment. `tables`: those of all nouns.
 * `columns`: only these tables, with only these columns. `where`: other rows than the file's. `only`: of the tables that are
 * about participants, only the rows of these, who are `$2` in `where`. Callers check permissions.
 */
export async function readEventRows<All extends Tables>(
  tables: All,
  eventId: string,
  { columns, where, only, tx = db() }: Selection = {},
): Promise<Rows<All>> {
  const selects = inFileOrder(tables)
    .filter(([name]) => !columns || name in columns)
    .map(([name, table]) => {
      const chosen = columnList(columns?.[name] ?? fileColumnsOf(table).map((column) => column.name))
      const person = name === "Participation" ? "id" : "participationId"
      const own = only && person in table.columns ? `"${person}" = ANY($2::text[])` : rowsInFile(tables, name)
      const rows = `SELECT ${chosen} FROM "${name}" WHERE ${where?.[name] ?? own} ORDER BY ${columnList(table.key ?? ["id"])}`
      return `SELECT '${name}' AS name, coalesce(json_agg(one), '[]')::text AS rows FROM (${rows}) one`
    })
  const found =
    selects.length > 0
      ? await tx.$queryRawUnsafe<{ name: string; rows: string }[]>(
          `${PREPARED.sql} ${selects.join(" UNION ALL ")}`,
          eventId,
          ...(only ? [only] : []),
        )
      : []
  // The database writes the columns that the declarations name, and a test holds those against it.
  return Object.fromEntries(found.map(({ name, rows }) => [name, JSON.parse(rows)])) as Rows<All>
}
