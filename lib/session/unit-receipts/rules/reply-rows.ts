import type { FileNote } from "@/lib/kernel/file-note"
import { foundSheets, notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import { columnsRead, isRemark, isTotal, readRows } from "@/lib/kernel/sheets/records"
import { type Cell, cellName, type FieldSpec, isBlank, linesOf, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { isChain, wordsOf } from "@/lib/kernel/words"

/** One line of a receipt. `placeOf`: where its field stands, such as "D5". */
type ReplyRow = { cells: Readonly<Record<string, Cell>>; placeOf: (field: string) => string }
/** `headless`: the cells that belong to no heading, or the sheet in which none was found. */
type ReplyRows = { rows: ReplyRow[]; notes: FileNote[]; headless: { cell: string; text: string }[] }

/** Columns that a liaison adds for their own order. They say nothing that a receipt asks. */
const OWN_ORDER = /^(?:序\s*号|性\s*别|民\s*族|单\s*位|代表团|No\.?)$/iu

/** 1. 何立秋 请假 住院, as it is answered in a chat: from the first line that begins with one of the people on. */
function chatRows(table: Table, isMember: (name: string) => boolean): ReplyRow[] {
  const lines = linesOf(table).map((line) => wordsOf(line.replace(/^\s*\d{1,3}\s*[.．、)）]|[,，:：;；。]/gu, " ")))
  const first = lines.findIndex(([name = ""]) => isMember(name))
  return lines.flatMap(([name, answer = null, ...rest], index) => {
    if (first < 0 || index < first || name === undefined || isRemark(name)) return []
    const field = /假|不/u.test(answer ?? "") ? "reason" : "remark"
    return { cells: { name, answer, [field]: rest.join(" ") }, placeOf: () => cellName(index, 0) }
  })
}

/** The lines of a receipt in all sheets that have one. Signatures and totals below it are none. */
export function replyRows(
  tables: readonly Table[],
  fields: readonly FieldSpec[],
  isMember: (name: string) => boolean,
): ReplyRows {
  const sheets = foundSheets(tables, null, fields, ["name", "answer"], () => "")
  const read = sheets.filter(({ include }) => include)
  if (read.length === 0) {
    // Below headings of its own, 是 may answer any question.
    const headed = sheets.find(
      ({ mapping, unmapped }) => "name" in mapping && unmapped.length > 0 && !isChain(tables[0]?.lines ?? []),
    )
    const rows = headed ? [] : tables.filter(({ hidden }) => !hidden).flatMap((table) => chatRows(table, isMember))
    const unknown = headed?.unmapped.map(({ column, header }) => ({
      cell: cellName(headed.headerRow, column),
      text: header,
    }))
    return {
      rows,
      notes: [],
      headless: rows.length > 0 ? [] : (unknown ?? [{ cell: tables[0]?.sheet ?? "", text: "" }]),
    }
  }
  const rows: ReplyRow[] = []
  const headless: ReplyRows["headless"] = []
  for (const { index, headerRow, mapping } of read) {
    const all = tables[index]?.rows ?? []
    const header = all[headerRow] ?? []
    const used = columnsRead(header, mapping, fields)
    for (const record of readRows(all, headerRow, mapping, fields)) {
      const { row, block, cells } = record
      const written = all[row - 1] ?? []
      if (isTotal(record) || isRemark(textOf(written.find((cell) => !isBlank(cell))).trim())) continue
      const stray = written.findIndex((cell, column) => !isBlank(cell) && !used.has(column) && isBlank(header[column]))
      if (stray >= 0) headless.push({ cell: cellName(row - 1, stray), text: textOf(written[stray]).slice(0, 40) })
      const columnOf = (field: string): number =>
        block ? written.lastIndexOf(cells[field] ?? null) : (mapping[field] ?? 0)
      rows.push({ cells, placeOf: (field) => cellName(row - 1, Math.max(0, columnOf(field))) })
    }
  }
  const unread = read
    .flatMap(({ unmapped }) => unmapped.map(({ header }) => header))
    .filter((text) => !OWN_ORDER.test(text))
  const notes = notesOfSheets(tables, sheets, () => [])
  if (unread.length > 0) notes.push({ code: "columns_unread", data: { columns: { list: unread } } })
  return { rows, notes, headless }
}
