import type { z } from "zod"
import { oncePer } from "../recent"
import type { Column } from "./columns"

type Columns = Readonly<Record<string, Column>>

/** A row as an event file holds it. Instants are ISO texts. */
type RowOf<Of extends Columns> = {
  -readonly [Name in keyof Of as Of[Name] extends { leftOut: true } ? never : Name]: z.output<Of[Name]["schema"]>
}
export type AnyRow = Record<string, unknown>
/** Rows by the name of their table, for code that knows no table. */
export type AnyRows = Readonly<Record<string, readonly AnyRow[]>>

/** What a table is told when next year's copy is made. */
type NextTimeContext = {
  /** The new title; "" when the event keeps its own. */
  readonly title: string
  readonly now: Date
}

type Options<Row> = {
  /** Without this a table belongs to an event, through its `eventId` or else through its first reference. */
  readonly belongsTo?: "office"
  /** It belongs to an event through the row of this table whose key it repeats. */
  readonly partOf?: string
  /** The primary key, unless that is `id`. */
  readonly key?: readonly string[]
  readonly unique?: readonly (readonly string[])[]
  /** Further columns, with spaces between them. They stay out of the event file, and hold only what the program writes. */
  readonly internal?: string
  /** SQL: which of the event's rows are in its file. `$1` is the id of the event. */
  readonly inFile?: string
  /** A row of the office is in the file when the event uses it, or when it uses all rows that these columns refer to. */
  readonly comesWith?: readonly string[]
  /** SQL: which rows of the office erasure searches, if not all. `$1` are the ids of the person's events, `$2` the person's ids. */
  readonly searchedWhere?: string
  /** Why erasure does not search its texts. */
  readonly notSearched?: string
  /** The office must keep its rows for good and no event's archive holds them, so erasure by rule leaves the names in its texts. */
  readonly keptForGood?: true
  /** Whether the row is left out of next year's copy. Rows that need it stay behind with it; a role in another row keeps it. */
  staysBehind?(row: Row): boolean
  /** What else differs in next year's copy, after its times have moved. */
  nextTime?(row: Row, context: NextTimeContext): Partial<Row>
  /** It is plan, but left out of the export without personal data. */
  readonly onlyWithPersonalData?: true
  /** What else differs in the export without personal data. It is asked before the columns are treated by what they hold. */
  anonymous?(row: Row): Partial<Row>
}

type Kind = "plan" | "record" | "local"
export type Table<Of extends Columns = Columns, Is extends Kind = Kind, Row = AnyRow> = Options<Row> & {
  readonly kind: Is
  readonly columns: Of
}
/** Tables by their names in the database. */
export type Tables = Readonly<Record<string, Table>>

/** The rows of these tables as an event file holds them: `Rows<typeof dutyTables>`. */
export type Rows<Of extends Readonly<Record<string, { kind: Kind; columns: Columns }>>> = {
  -readonly [Name in keyof Of as Of[Name]["kind"] extends "local" ? never : Name]: RowOf<Of[Name]["columns"]>[]
}

const tableOf =
  <Is extends Kind>(kind: Is) =>
  <Of extends Columns>(columns: Of, options: Options<RowOf<Of>> = {}): Table<Of, Is, RowOf<Of>> => ({
    ...options,
    kind,
    columns,
  })

/** What is planned. It is in the event file, and is copied to next year. */
export const planTable = tableOf("plan")
/** What has happened. It is in the event file, but neither in next year's copy nor in the export without personal data. */
export const recordTable = tableOf("record")
/** What stays in this installation, and out of the event file. */
export const localTable = tableOf("local")

export type NamedColumn = Column & { readonly name: string }
export const columnsOf = (table: Table): NamedColumn[] =>
  Object.entries(table.columns).map(([name, column]) => ({ ...column, name }))
export const fileColumnsOf = (table: Table): NamedColumn[] => columnsOf(table).filter((column) => !column.leftOut)
/** The columns in the file that must hold the id of a row in the same file, or null. */
export const referencesOf = oncePer((table: Table): readonly NamedColumn[] =>
  fileColumnsOf(table).filter(({ refers, loose }) => refers && !loose),
)

/** The tables of an event file, each after those that it refers to. */
export function inFileOrder(tables: Tables): [name: string, table: Table][] {
  const seen = new Set<string>()
  const withEarlier = (name = ""): [string, Table][] => {
    const table = tables[name]
    if (!table || table.kind === "local" || seen.has(name)) return []
    seen.add(name)
    const earlier = [table.partOf, ...referencesOf(table).map(({ refers }) => refers)]
    return [...earlier.flatMap(withEarlier), [name, table]]
  }
  return Object.keys(tables).flatMap(withEarlier)
}
