import { z } from "zod"
import { DAY_TABLES } from "./day-tables"
import { NOTICE_TABLES } from "./notice-tables"
import { PLAN_TABLES } from "./plan-tables"
import { RECORD_TABLES } from "./record-tables"

// The tables of an event file, version 1. In use: a column may be added only with a default (docs/event-file.md).

export const fileTables = z.strictObject({ ...PLAN_TABLES, ...RECORD_TABLES, ...DAY_TABLES, ...NOTICE_TABLES })
export type FileTables = z.output<typeof fileTables>
export type FileTable = keyof FileTables
export const FILE_TABLES = fileTables.keyof().options

/** The columns of a table, each with the table it refers to. */
export function fileColumns(table: FileTable): { name: string; refers: FileTable | undefined }[] {
  const list = fileTables.shape[table]
  const { shape } = ("element" in list ? list : list.unwrap()).element
  return Object.entries<z.ZodType>(shape).map(([name, schema]) => ({
    name,
    refers: schema.meta()?.refers as FileTable | undefined,
  }))
}
