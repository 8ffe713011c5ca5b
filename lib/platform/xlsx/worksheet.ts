import type { FileNote } from "@/lib/kernel/file-note"
import { type Area, type Cell, columnName, isBlank } from "@/lib/kernel/sheet"
import { cellText } from "@/lib/kernel/when/plain"
import { serialText } from "@/lib/kernel/when/serial"
import { type Allowance, checkPlace, checkText, MAX_COLUMNS, unreadable } from "./limits"
import type { Workbook } from "./workbook"
import { attribute, decodeExcel, scanXml } from "./xml"

/** "AB12" → row 12, column 28 (both from 1); null when malformed. */
function placeOf(reference: string): { row: number; column: number } | null {
  let column = 0
  let at = 0
  for (; at < reference.length; at++) {
    const letter = reference.charCodeAt(at) - 64
    if (letter < 1 || letter > 26) break
    column = column * 26 + letter
  }
  const row = Number(reference.slice(at))
  return column > 0 && Number.isInteger(row) && row > 0 ? { row, column } : null
}

/**
 * Copies the value of merged cells to every row of the merged area, in its first column (e.g. a delegation written once
 * beside twenty names). Returns the merged areas.
 */
function fillMerges(rows: Cell[][], merges: readonly string[], allowance: Allowance): Area[] {
  const areas: Area[] = []
  for (const merge of merges) {
    const [a, b] = merge.split(":")
    const from = placeOf(a ?? "")
    const to = placeOf(b ?? "")
    if (!from || !to) continue
    const { row, column } = from
    areas.push({ row: row - 1, column: column - 1, rows: to.row - row + 1, columns: to.column - column + 1 })
    const value = rows[from.row - 1]?.[from.column - 1] ?? null
    if (isBlank(value)) continue
    // Areas that lie over each other would fill the same cells again and again.
    const filled = Math.max(0, Math.min(to.row, rows.length) - from.row)
    allowance.take(filled, filled * (typeof value === "string" ? value.length : 0))
    for (let row = from.row; row < Math.min(to.row, rows.length); row++) {
      const cells = rows[row]
      if (!cells) continue
      while (cells.length < from.column) cells.push(null)
      cells[from.column - 1] = value
    }
  }
  return areas
}

/** "2026-03-05T08:30:00.000" → "2026-03-05 08:30". Such a cell has no time zone of its own. */
const isoText = (raw: string): string =>
  raw
    .replace(/^T|Z$/g, "")
    .replace("T", " ")
    .replace(/ 00:00(:00)?(\.0+)?$/, "")
    .replace(/(\d\d:\d\d):\d\d.*$/, "$1")

function plainValue(type: string, raw: string, isDate: boolean, book: Workbook): Cell {
  if (type === "s") return book.strings[Number(raw)] ?? ""
  if (type === "str" || type === "inlineStr") return cellText(decodeExcel(raw))
  if (type === "b") return raw === "1" || raw === "true"
  if (type === "d") return isoText(raw)
  // #REF! and #N/A are what is left of a formula.
  if (type === "e") return { formula: true, text: raw }
  if (raw === "") return null
  const number = Number(raw)
  if (!Number.isFinite(number)) return raw
  return isDate ? serialText(number, book.from1904) : number
}

const isTrue = (value: string | undefined): boolean => value === "1" || value === "true"

export type SheetCells = { rows: Cell[][]; notes: FileNote[]; merges?: readonly Area[] }

/**
 * The cells of one sheet. The declared dimension is ignored: only cells with content count. Of a formula the stored
 * result is read. Hidden and crossed out rows are read too, and said. Refuses as soon as a row or column exceeds the limits.
 */
export function readWorksheet(xml: string, sheet: string, book: Workbook, allowance: Allowance): SheetCells {
  const rows: Cell[][] = []
  const merges: string[] = []
  const hiddenRows = new Set<number>()
  const hiddenColumns = new Set<number>()
  const struckRows = new Set<number>()
  const hiddenUsed = new Set<number>()
  let results = 0
  let hiddenRow = false
  let row = 0
  let column = 0
  let type = ""
  let style = 0
  let raw = ""
  let formula: string | null = null
  let hears: "value" | "formula" | "" = ""
  let phonetic = false

  const put = () => {
    const result = plainValue(type, raw, book.styles[style]?.date ?? false, book)
    const value: Cell = formula !== null && isBlank(result) ? { formula: true, text: `=${formula}` } : result
    if (typeof value === "string") allowance.take(0, value.length)
    if (isBlank(value)) return
    allowance.take(1)
    checkPlace(sheet, row, column)
    if (typeof value === "string") checkText(sheet, row, value)
    if (formula !== null && value === result) results += 1
    if (hiddenRow) hiddenRows.add(row)
    if (book.styles[style]?.struck) struckRows.add(row)
    if (hiddenColumns.has(column)) hiddenUsed.add(column)
    while (rows.length < row) rows.push([])
    const cells = rows[row - 1]
    if (!cells) return
    while (cells.length < column - 1) cells.push(null)
    cells[column - 1] = value
  }

  const whole = scanXml(xml, {
    open(name, attributes) {
      if (name === "c") {
        const place = placeOf(attribute(attributes, "r") ?? "")
        column = place?.column ?? column + 1
        row = place?.row ?? row
        type = attribute(attributes, "t") ?? "n"
        style = Number(attribute(attributes, "s") ?? 0)
        raw = ""
        formula = null
      } else if (name === "v" || (name === "t" && !phonetic)) hears = "value"
      else if (name === "f") {
        hears = "formula"
        formula = ""
      } else if (name === "row") {
        const number = Number(attribute(attributes, "r"))
        row = number > 0 ? number : row + 1
        column = 0
        hiddenRow = isTrue(attribute(attributes, "hidden"))
      } else if (name === "col" && isTrue(attribute(attributes, "hidden"))) {
        const last = Math.min(Number(attribute(attributes, "max")), MAX_COLUMNS)
        for (let hidden = Number(attribute(attributes, "min")); hidden <= last; hidden++) hiddenColumns.add(hidden)
      } else if (name === "rPh") phonetic = true
      else if (name === "mergeCell") merges.push(attribute(attributes, "ref") ?? "")
    },
    text(text) {
      if (hears === "value") raw += text
      else if (hears === "formula" && formula !== null) formula += text
    },
    close(name) {
      if (name === "v" || name === "t" || name === "f") hears = ""
      else if (name === "rPh") phonetic = false
      else if (name === "c") put()
    },
  })
  if (!whole || !/<\/(?:\w+:)?worksheet\s*>/.test(xml.slice(-200))) unreadable({ code: "file_broken" })
  const areas = fillMerges(rows, merges, allowance)
  const noted = (code: string, places: readonly string[]): FileNote[] =>
    places.length > 0 ? [{ code, data: { sheet, count: places.length, places: { list: places.slice(0, 20) } } }] : []
  const notes = [
    ...noted("hidden_rows", [...hiddenRows].map(String)),
    ...noted("struck_rows", [...struckRows].map(String)),
    ...noted(
      "hidden_columns",
      [...hiddenUsed].map((number) => columnName(number - 1)),
    ),
    ...(results > 0 ? [{ code: "formula_results", data: { sheet, count: results } }] : []),
  ]
  return { rows, notes, ...(areas.length > 0 ? { merges: areas } : {}) }
}
