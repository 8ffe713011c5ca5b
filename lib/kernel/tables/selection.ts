import { columnsOf, inFileOrder, referencesOf, type Table, type Tables } from "./table"

// SQL conditions that find the rows of an event. Their texts hold only names and conditions from the declarations.

export const columnList = (names: readonly string[]): string => names.map((name) => `"${name}"`).join(", ")

const among = (column: string, table: string, key: string, where: string): string =>
  `"${column}" IN (SELECT "${key}" FROM "${table}" WHERE ${where})`

function tableIn(tables: Tables, name: string): Table {
  const table = tables[name]
  if (!table) throw new Error(`no noun declares the table ${name}`)
  return table
}

/** `isEvent`: how the id of an event is compared. `narrowed`: only the rows that are in the file. */
function ofEvent(tables: Tables, name: string, isEvent: string, narrowed: boolean): string {
  const table = tableIn(tables, name)
  const own = (where: string): string => (narrowed && table.inFile ? `${where} AND ${table.inFile}` : where)
  const through = (column: string, parent: string, key: string): string =>
    own(among(column, parent, key, ofEvent(tables, parent, isEvent, narrowed)))
  if (name === "Event") return `id ${isEvent}`
  if ("eventId" in table.columns) return own(`"eventId" ${isEvent}`)
  if (table.partOf) {
    const [key = "id"] = tableIn(tables, table.partOf).key ?? []
    return through(key, table.partOf, key)
  }
  const parent = columnsOf(table).find(
    ({ refers, loose, many, schema }) =>
      refers && !loose && !many && !tables[refers]?.belongsTo && !schema.safeParse(null).success,
  )
  if (!parent?.refers) throw new Error(`${name} needs a column of("…") that leads to an event, or belongsTo: "office"`)
  return through(parent.name, parent.refers, "id")
}

/** The rows of an office's table that the event `$1` refers to, itself or through other rows of the office. */
function usedRows(tables: Tables, name: string, trail: readonly string[] = []): string {
  const uses = inFileOrder(tables).flatMap(([user, table]) =>
    referencesOf(table)
      .filter(({ refers }) => refers === name && user !== name && !trail.includes(user))
      .map((column) => {
        const where = table.belongsTo ? usedRows(tables, user, [...trail, name]) : ofEvent(tables, user, "= $1", true)
        const ids = column.many ? `unnest("${column.name}")` : `"${column.name}"`
        return where === "false" ? "" : `SELECT ${ids} FROM "${user}" WHERE ${where}`
      })
      .filter(Boolean),
  )
  return uses.length > 0 ? `id IN (${uses.join(" UNION ALL ")})` : "false"
}

/** The rows that are in the file of the event `$1`. */
export function rowsInFile(tables: Tables, name: string): string {
  const { belongsTo, comesWith, columns } = tableIn(tables, name)
  if (!belongsTo) return ofEvent(tables, name, "= $1", true)
  if (!comesWith) return usedRows(tables, name)
  const parentOf = (column: string): string => columns[column]?.refers ?? ""
  return comesWith
    .map((column) => among(column, parentOf(column), "id", usedRows(tables, parentOf(column))))
    .join(" AND ")
}

/** The rows that erasure searches for a person whose events are `$1` and whose own ids are `$2`. */
export function rowsSearched(tables: Tables, name: string): string {
  const { belongsTo, searchedWhere } = tableIn(tables, name)
  return searchedWhere ?? (belongsTo ? "true" : ofEvent(tables, name, "= ANY($1)", false))
}

/** The rows of a local table that belong with the event `$1`: they refer to its rows, to such local rows, or its rows refer to them. */
function localRows(tables: Tables, name: string): string[] {
  const ofIt = (table: string): string => ofEvent(tables, table, "= $1", false)
  const isOfEvent = ({ kind, belongsTo }: Table): boolean => kind !== "local" && !belongsTo
  const referring = (local: string, trail: readonly string[]): string[] =>
    columnsOf(tableIn(tables, local)).flatMap(({ name: column, refers, schema }) => {
      if (!refers || trail.includes(refers)) return []
      const parent = tableIn(tables, refers)
      const [key = "id"] = parent.key ?? []
      if (isOfEvent(parent)) return [among(column, refers, key, ofIt(refers))]
      const further =
        parent.kind === "local" && !schema.safeParse(null).success ? referring(refers, [...trail, refers]) : []
      return further.length > 0 ? [among(column, refers, key, further.join(" OR "))] : []
    })
  const referred = Object.entries(tables).flatMap(([user, table]) =>
    columnsOf(table)
      // A row that goes with the local row is a part of that, and does not bring it to the event.
      .filter(({ refers, leftOut, cascades }) => leftOut && !cascades && refers === name && isOfEvent(table))
      .map((column) => among("id", user, column.name, ofIt(user))),
  )
  return [...referring(name, [name]), ...referred]
}

/** The rows that belong with the event `$1` and are not in its file. Null for a table that has none. */
export function rowsOutsideFile(tables: Tables, name: string): string | null {
  const { kind, inFile } = tableIn(tables, name)
  if (kind === "local") return localRows(tables, name).join(" OR ") || null
  return inFile ? `${ofEvent(tables, name, "= $1", false)} AND NOT (${inFile})` : null
}
