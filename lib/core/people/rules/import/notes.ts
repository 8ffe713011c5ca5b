import type { FileNote } from "@/lib/kernel/file-note"
import type { SheetInfo } from "@/lib/kernel/sheets/import"
import { notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { recordsIn } from "./records"

/** What was assumed about a list of people as a whole, and which sheets were not read. */
export function notesOfPeople(tables: readonly Table[], sheets: readonly SheetInfo[]): FileNote[] {
  const read = new Map(sheets.map((sheet) => [sheet.index, recordsIn(tables, sheet)]))
  const own = sheets.flatMap(({ index, name, include, headerRow }): FileNote[] => {
    const { people = [], notes = [] } = read.get(index) ?? {}
    const guessed = { code: "read_by_content", data: { sheet: name, count: people.length } }
    return include && headerRow < 0 ? [guessed, ...notes] : notes
  })
  const left = sheets.flatMap(({ include, unmapped }) => (include ? unmapped.map(({ header }) => header) : []))
  const others: FileNote[] =
    left.length > 0 ? [{ code: "columns_left", data: { count: left.length, columns: { list: left } } }] : []
  return [...notesOfSheets(tables, sheets, (index) => read.get(index)?.people ?? []), ...own, ...others]
}
