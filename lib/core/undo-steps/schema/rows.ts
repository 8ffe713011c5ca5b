import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"
import type { RowArea } from "../schema"

/** A step of the office is forgotten after so many days, because it may hold a record that was deleted. */
export const OFFICE_STEP_DAYS = 90

const row = z.record(z.string(), z.unknown()).nullable()
const rowsV1 = z.object({
  /** Whole rows as PostgreSQL writes them in JSON. Null: the step cannot be taken back. */
  rows: z.array(z.object({ table: z.string(), was: row, becomes: row })).nullable(),
  /** The ids of the step's entries in the audit log. */
  entries: z.array(z.number()),
  subject: z.object({ kind: z.string(), id: z.string(), title: z.string() }),
})

/** Step.data in a RowArea. `rows` are those that were changed when the step was last made or taken back. */
export const rowsFormat = frozenFormat(rowsV1)
export type NotedStep = Newest<typeof rowsFormat>

/** The kind of subject of an import. Its undo leaves the records that were changed since, and takes the others back. */
export const IMPORTED_FILE = "file"

/** `was` null: the row was added. `becomes` null: it was deleted. */
export type RowChange = NonNullable<NotedStep["rows"]>[number]

/** What a noun says of its steps. */
export type StepRules = {
  readonly area: RowArea
  /** The nouns of the audit actions that name a step: "bus" for "bus.delete". A whole action goes before them. */
  readonly namedBy: readonly string[]
  /** No step holds a row of these tables. */
  readonly except?: readonly string[]
  /** Only rows of these tables are taken back, because the noun works the others out again. */
  readonly only?: readonly string[]
  /** Rows of these tables are records of their own, though the database deletes them with another. */
  readonly records?: readonly string[]
  /** References, as "Table.column", to a row that stays or goes with the row that refers to it. */
  readonly owning?: readonly string[]
  /** The step is listed, so that undo does not pass it in silence, but cannot be taken back. */
  readonly final?: true
  /** Columns by table that are neither compared nor taken back: secrets, and marks of what has been told. */
  readonly spared?: Readonly<Record<string, readonly string[]>>
}
