import type { Tx } from "@/lib/platform/db"

/** The columns that are read of each table, out of `Source`: `Rows<typeof dutyTables>`. */
export type Reads<Source extends Record<string, readonly object[]>> = {
  readonly [Name in keyof Source]?: "all" | readonly (keyof Source[Name][number])[]
}

/** The rows with those columns. The database adds a row's `revision`, which no file holds. */
export type RowsRead<Source extends Record<string, readonly object[]>, Read extends Reads<Source>> = {
  readonly [Name in keyof Read & keyof Source]: readonly ((Read[Name] extends readonly (infer Column)[]
    ? Pick<Source[Name][number], Column & keyof Source[Name][number]>
    : Source[Name][number]) & { readonly revision?: number })[]
}

/** How a noun turns the rows of an event, from the database or from a file, into what the checks read. */
export type Facts = {
  readonly reads: Readonly<Record<string, "all" | readonly string[]>>
  /** SQL: the rows that are read from the database, where they are not those of the file. `$1` is the id of the event. */
  readonly where?: Readonly<Record<string, string>>
  /**
   * Pure. Its result joins the snapshot. `earlier` holds the facts of the nouns before it and what is `Given` to all
   * (lib/workflows/readiness/rules/registry.ts). `known` is the result of the noun's `Installation`, and undefined for a file.
   */
  of(rows: object, earlier: object, known?: unknown): object
}

/** Reads what only an installation knows. It is declared as a method, so that each noun may name the facts and rows that it needs. */
export type Installation = { read(tx: Tx, earlier: object, rows: object): Promise<unknown> }["read"]
