import { z } from "zod"
import { fileColumnsOf, inFileOrder, type Table } from "@/lib/kernel/tables/table"
import { type EventRows, TABLES } from "@/lib/workflows/nouns/tables"

// The tables of an event file. A column may be added only with a default (docs/reference/event-file.md).

export type FileTables = EventRows

/** Each table comes after those that it refers to. */
export const FILE_TABLES = inFileOrder(TABLES)

/** A row with any fault ends the reading (lib/kernel/first-fault.ts). */
const endAtFault = (_: unknown, context: z.RefinementCtx): void => {
  if (context.issues.length > 0) context.addIssue({ code: "custom", continue: false })
}

function listOf(name: string, table: Table): z.ZodType {
  const stored = Object.fromEntries(fileColumnsOf(table).map((column) => [column.name, column.schema]))
  const row = z.strictObject(stored)
  if (name === "Event") return z.array(row).length(1)
  // Not row.superRefine, with which the published schema names every column apart from its table.
  return z.array(row.clone({ ...row.def, checks: [z.superRefine(endAtFault)] })).default([])
}

/** The schema of the rows of each table. */
export const TABLE_SCHEMAS = Object.fromEntries(FILE_TABLES.map(([name, table]) => [name, listOf(name, table)]))

/** The schema of all tables, given one for each. It and its type are made from the same declarations. */
export const tablesSchema = (lists: typeof TABLE_SCHEMAS) => z.strictObject(lists) as z.ZodType as z.ZodType<FileTables>
export const fileTables = tablesSchema(TABLE_SCHEMAS)
