import { type Area, type Cell, isBlank, type Table } from "@/lib/kernel/sheets/sheet"
import { cellText } from "@/lib/kernel/when/plain"
import { serialText } from "@/lib/kernel/when/serial"
import { displayedAs } from "./displayed"
import { type Allowance, MAX_COLUMNS, unreadable } from "./limits"
import { SheetCells } from "./sheet-cells"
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

/** "A2:A21" → its area; null when malformed. */
function areaOf(reference: string): Area | null {
  const [from, to] = reference.split(":").map(placeOf)
  if (!from || !to) return null
  const { row, column } = from
  return { row: row - 1, column: column - 1, rows: to.row - row + 1, columns: to.column - column + 1 }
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

/**
 * The cells of one sheet. The declared dimension is ignored: only cells with content count. Of a formula the stored
 * result is read. Hidden and crossed out rows are read too, and said. Refuses as soon as a row or column exceeds the limits.
 */
export function readWorksheet(
  xml: string,
  sheet: string,
  book: Workbook,
  allowance: Allowance,
  linkOf: (id: string) => string | undefined,
): Table {
  const cells = new SheetCells(sheet, allowance)
  const hiddenColumns = new Set<number>()
  let hiddenRow = false
  let row = 0
  let column = 0
  let type = ""
  let style = 0
  let raw = ""
  let formula: string | null = null
  let hears: "value" | "formula" | "" = ""
  let phonetic = false
  let hasComments = false

  const put = () => {
    const result = plainValue(type, raw, book.styles[style]?.date ?? false, book)
    const value: Cell = formula !== null && isBlank(result) ? { formula: true, text: `=${formula}` } : result
    const [, link] = /^HYPERLINK\("([^"]+)"/i.exec(formula ?? "") ?? []
    const left = type === "s" ? book.unstruck.get(Number(raw)) : undefined
    cells.put(row, column, value, {
      displayed: left?.trim() || displayedAs(value, book.styles[style]?.showing ?? null),
      hiddenRow,
      hiddenColumn: hiddenColumns.has(column),
      struck: left === undefined ? book.styles[style]?.struck : left.trim() === "",
      computed: formula !== null && value === result,
    })
    if (link) cells.addJoinLink(row, column, link)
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
      else if (name === "legacyDrawing") hasComments = true
      else if (name === "hyperlink") {
        const place = placeOf(attribute(attributes, "ref")?.split(":")[0] ?? "")
        if (place) cells.addJoinLink(place.row, place.column, linkOf(attribute(attributes, "id") ?? "") ?? "")
      } else if (name === "mergeCell") {
        const area = areaOf(attribute(attributes, "ref") ?? "")
        if (area) cells.merge(area)
      }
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
  return { ...cells.table(), ...(hasComments ? { hasComments } : {}) }
}
