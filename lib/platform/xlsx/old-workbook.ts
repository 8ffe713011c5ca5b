import { type CellObject, read, set_cptable, type WorkBook, type WorkSheet } from "@e965/xlsx"
import * as codePages from "@e965/xlsx/dist/cpexcel.full.mjs"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { cellText } from "@/lib/kernel/when/plain"
import { serialText } from "@/lib/kernel/when/serial"
import { isDateFormat } from "./dates"
import { Allowance, MAX_SHEETS, unreadable } from "./limits"
import { SheetCells } from "./sheet-cells"

// Excel 95, and the programs that imitate it, write Chinese in the code page of their machine.
set_cptable(codePages)

/** The built-in date formats of Chinese editions have no code in the file. The library shows them as 1/12/27 or 9:00. */
const isDate = ({ z, w = "" }: CellObject): boolean =>
  typeof z === "string" ? isDateFormat(0, z) : /^\d+[/:]\d/.test(w)

function plainValue(cell: CellObject, from1904: boolean): Cell {
  const { t, v, w } = cell
  if (t === "e") return { formula: true, text: w ?? "#N/A" }
  if (typeof v === "string") return cellText(v.replace(/\r\n?/g, "\n"))
  if (typeof v === "number") return isDate(cell) ? serialText(v, from1904) : v
  return typeof v === "boolean" ? v : null
}

function tableOf(name: string, sheet: WorkSheet, from1904: boolean, allowance: Allowance): Table {
  const cells = new SheetCells(name, allowance)
  // By their keys: a file may put its only row at any number.
  for (const [row, written] of Object.entries<CellObject[]>(sheet["!data"] ?? []))
    for (const [column, cell] of Object.entries(written))
      cells.put(Number(row) + 1, Number(column) + 1, plainValue(cell, from1904), {
        hiddenRow: sheet["!rows"]?.[Number(row)]?.hidden,
        hiddenColumn: sheet["!cols"]?.[Number(column)]?.hidden,
        computed: cell.f !== undefined && cell.t !== "e",
      })
  for (const { s: from, e: to } of sheet["!merges"] ?? [])
    cells.merge({ row: from.r, column: from.c, rows: to.r - from.r + 1, columns: to.c - from.c + 1 })
  return cells.table()
}

function opened(content: Uint8Array | string): WorkBook {
  const type = typeof content === "string" ? "string" : "array"
  try {
    // Without `cellStyles` the library does not tell which rows and columns are hidden.
    return read(content, { type, dense: true, cellNF: true, cellStyles: true, cellHTML: false, WTF: false })
  } catch (error) {
    return unreadable({ code: /password|encrypt/i.test(String(error)) ? "file_encrypted" : "file_broken" })
  }
}

/** The sheets of a workbook of Excel 95 to 2003 or of WPS (.xls, .et) as bytes, or of an XML Spreadsheet 2003 as text. */
export function readOldWorkbook(content: Uint8Array | string): Table[] {
  const { SheetNames: names, Sheets: sheets, Workbook: book } = opened(content)
  if (names.length === 0) unreadable({ code: "file_broken" })
  if (names.length > MAX_SHEETS) unreadable({ code: "too_many_sheets", limit: MAX_SHEETS })
  const allowance = new Allowance()
  return names.map((name, index) => {
    const sheet = sheets[name] ?? unreadable({ code: "file_broken" })
    const table = tableOf(name, sheet, book?.WBProps?.date1904 === true, allowance)
    return book?.Sheets?.[index]?.Hidden ? { ...table, hidden: true } : table
  })
}
