import type { PreviewRow, SheetChoice, SheetInfo } from "@/lib/kernel/sheets/import"
import { foundSheets, notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import { isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheets/records"
import { isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { IMPORT_FIELDS, type ImportedList, NEEDED } from "./fields"
import { FileRow } from "./row"

/** A day of the year or month that the name of a sheet, or its title, names. */
function dayNamedBy({ sheet, rows }: Table, headerRow: number): string | null {
  const texts = [...rows.slice(0, Math.max(0, headerRow)).flatMap((row) => row.map(textOf)), sheet]
  const [, year, month] =
    texts
      .map((text) => /(20\d\d) ?(?:年度?|[-.]|$) ?(?:(1[0-2]|0?[1-9]) ?(?:月|$))?/.exec(text.normalize("NFKC")))
      .find(Boolean) ?? []
  if (!year) return null
  return month ? `${year}-${month.padStart(2, "0")}-15` : `${year}-07-02`
}

/** A merged cell holds for each of its rows. */
function withMergedCells({ rows, merges = [] }: Table, headerRow: number): Table["rows"] {
  const filled = rows.map((row) => [...row])
  for (const { row, column, rows: height } of merges.filter((area) => area.row > headerRow))
    for (const below of filled.slice(row + 1, row + height))
      if (isBlank(below[column])) below[column] = rows[row]?.[column] ?? null
  return filled
}

const isNoEntry = (record: SheetRecord): boolean =>
  isTotal(record) ||
  isRemark(
    record.alone ??
      Object.values(record.cells)
        .map(textOf)
        .find((text) => text.trim() !== "") ??
      "",
  )

/** The sheets of a file as one of the lists: the rows to read, and those that are sums or remarks. */
export function rowsOfFile(list: ImportedList, tables: readonly Table[], choices: readonly SheetChoice[] | null) {
  const fields = IMPORT_FIELDS[list]
  const isList = ({ mapping }: SheetInfo): boolean => NEEDED[list].every((keys) => keys.some((key) => key in mapping))
  const sheets = foundSheets(tables, choices, fields, [], () => list).map((sheet) => ({
    ...sheet,
    include: sheet.include && sheet.headerRow >= 0 && (choices !== null || isList(sheet)),
  }))
  const when = whenReader()
  const all = sheets.flatMap(({ include, index, headerRow, mapping }) => {
    const table = tables[index]
    if (!include || !table) return []
    const near = dayNamedBy(table, headerRow)
    return readRows(withMergedCells(table, headerRow), headerRow, mapping, fields).map(
      (record) => new FileRow(index, record, when, near),
    )
  })
  const skipped: PreviewRow[] = all.filter(({ record }) => isNoEntry(record)).map((row) => row.shown("skipped"))
  const notes = notesOfSheets(tables, sheets, (index) =>
    all.filter(({ sheet }) => sheet === index).map(({ record }) => record),
  )
  return { sheets, notes, skipped, rows: all.filter(({ record }) => !isNoEntry(record)) }
}
