import type { FileNote } from "@/lib/kernel/file-note"
import { HEAD_ROWS, headOf, type SheetChoice, type SheetInfo } from "./import"
import { columnsRead, readRows, type SheetRecord } from "./records"
import { type Cell, columnName, detectTable, type FieldSpec, isBlank, mapColumns, type Table, textOf } from "./sheet"

function infoOf(table: Table, choice: SheetChoice, fields: readonly FieldSpec[]): SheetInfo {
  const mapped = columnsRead(table.rows[choice.headerRow] ?? [], choice.mapping, fields)
  return {
    ...choice,
    name: table.sheet,
    hidden: table.hidden ?? false,
    rowCount: choice.headerRow < 0 ? 0 : readRows(table.rows, choice.headerRow, choice.mapping, fields).length,
    head: headOf(table.rows.slice(0, HEAD_ROWS), (cell) => textOf(cell as Cell)),
    unmapped: mapColumns(table.rows, choice.headerRow, fields).unmapped.filter(({ column }) => !mapped.has(column)),
  }
}

/**
 * Describes the sheets of a file with the detected columns, or with the user's choices. Hidden sheets and sheets that
 * lack one of the `needed` columns are deselected at first. A header row chosen without columns is mapped by its
 * headings. `kindOf` guesses what the rows of a sheet are.
 */
export function foundSheets(
  tables: readonly Table[],
  choices: readonly SheetChoice[] | null,
  fields: readonly FieldSpec[],
  needed: readonly string[],
  kindOf: (table: Table, headerRow: number) => string,
): SheetInfo[] {
  return tables.map((table, index) => {
    const choice = choices?.find((candidate) => candidate.index === index)
    if (choice) {
      const unmapped = Object.keys(choice.mapping).length === 0 && choice.headerRow >= 0
      const mapping = unmapped ? mapColumns(table.rows, choice.headerRow, fields).mapping : choice.mapping
      return infoOf(table, { ...choice, mapping }, fields)
    }
    const { headerRow, mapping } = detectTable(table.rows, fields)
    const whole = headerRow >= 0 && needed.every((key) => key in mapping)
    const include = choices === null && table.hidden !== true && whole
    return infoOf(table, { index, include, kind: kindOf(table, headerRow), headerRow, mapping }, fields)
  })
}

/** Columns with content that are not read because nothing stands above them. */
export function withoutHeading(
  rows: Table["rows"],
  sheet: Pick<SheetInfo, "headerRow" | "mapping"> | undefined,
): string[] {
  if (!sheet) return []
  const { headerRow, mapping } = sheet
  const used = new Set(Object.values(mapping))
  // A second row of headings below the first is blank where columns are read.
  const below = rows[headerRow + 1] ?? []
  const divided =
    headerRow >= 0 && below.every((cell, column) => isBlank(cell) || (!used.has(column) && !/\d/.test(textOf(cell))))
  const heads = [headerRow, headerRow - 1, ...(divided ? [headerRow + 1] : [])]
  const headed = (column: number): boolean => heads.some((row) => !isBlank(rows[row]?.[column])) || used.has(column)
  const filled = new Map<number, number>()
  for (const row of rows.slice(headerRow + 1))
    row.forEach((cell, column) => {
      if (!isBlank(cell)) filled.set(column, (filled.get(column) ?? 0) + 1)
    })
  return [...filled]
    .filter(([column, count]) => (count > 1 || headerRow < 0) && !headed(column))
    .map(([column]) => columnName(column))
}

/** Notes on how text was cut into columns. They say nothing of a sheet that is read line by line. */
const OF_COLUMNS: readonly string[] = ["delimiter", "uneven_lines"]

/**
 * What is to be said about the file as a whole: what was assumed in the sheets that are read, and which sheets are not read
 * although they have content. `needed`: the columns without which a sheet is none of these lists.
 */
export function notesOfSheets(
  tables: readonly Table[],
  sheets: readonly SheetInfo[],
  records: (index: number) => readonly SheetRecord[],
): FileNote[] {
  const read = sheets.filter(({ include }) => include)
  const left = (hidden: boolean): string[] =>
    sheets
      .filter((sheet) => !sheet.include && sheet.hidden === hidden && (tables[sheet.index]?.rows.length ?? 0) > 0)
      .map(({ name }) => name)
  const unread = (["hidden_sheets", "unread_sheets"] as const).flatMap((code): FileNote[] => {
    const names = left(code === "hidden_sheets")
    return names.length > 0 ? [{ code, data: { sheets: { list: names } } }] : []
  })
  const own = read.flatMap(({ index, name, mapping }): FileNote[] => {
    if (Object.keys(mapping).length === 0)
      return (tables[index]?.notes ?? []).filter(({ code }) => !OF_COLUMNS.includes(code))
    const count = records(index).reduce((most, { block = 0 }) => Math.max(most, block + 1), 1)
    const beside = count > 1 ? [{ code: "side_by_side", data: { sheet: name, count } }] : []
    const columns = withoutHeading(
      tables[index]?.rows ?? [],
      sheets.find((sheet) => sheet.index === index),
    )
    const unread = columns.length > 0 ? [{ code: "no_heading", data: { sheet: name, columns: { list: columns } } }] : []
    return [...(tables[index]?.notes ?? []), ...beside, ...unread]
  })
  // What concerns the whole file stands on each of its sheets.
  return [...new Set(own), ...unread]
}

/** What was assumed while the sheets that are not hidden were read, for an import without a preview of its sheets. */
export const notesOfTables = (tables: readonly Table[]): FileNote[] => [
  ...new Set(tables.flatMap(({ hidden, notes = [] }) => (hidden ? [] : notes))),
]
