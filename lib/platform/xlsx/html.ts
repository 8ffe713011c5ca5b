import type { Table } from "@/lib/kernel/sheets/sheet"
import { type Block, blocksOf, type HtmlRow } from "./html-blocks"
import { Allowance, MAX_COLUMNS, MAX_SHEETS, unreadable } from "./limits"
import { SheetCells } from "./sheet-cells"

/** So many paragraphs before a table are its title. */
const TITLE_LINES = 4
/** As long as the name of a sheet in Excel. */
const LONGEST_NAME = 31

type Sheet = { title: string; rows: HtmlRow[]; heading: string }

const rowOf = (text: string): HtmlRow => ({ cells: [{ text, rows: 1, columns: 1, struck: false }], hidden: false })

/** Pages put their title into a table of one cell. */
function titleIn(rows: readonly HtmlRow[]): string | undefined {
  const texts = rows.flatMap(({ cells }) => cells.flatMap(({ text }) => text || []))
  return texts.length === 1 ? texts[0] : undefined
}

const headingOf = (rows: readonly HtmlRow[]): string =>
  rows[0]?.cells.map(({ text }) => text.replace(/\s/g, "")).join("\t") ?? ""

/**
 * A sheet for each table, below its title. Tables with the same first row are one list, as a document has one for each
 * delegation or day, and what stands between them stays between them. `left`: the paragraphs that are in no sheet.
 */
function sheetsOf(blocks: readonly Block[]): { sheets: Sheet[]; left: string[] } {
  const sheets: Sheet[] = []
  const left: string[][] = []
  let paragraphs: string[] = []
  const last = blocks.findLast((block) => typeof block !== "string")
  for (const written of blocks) {
    const block = typeof written === "string" || written === last ? written : (titleIn(written) ?? written)
    if (typeof block === "string") {
      paragraphs.push(block)
      continue
    }
    const titles = paragraphs.splice(-TITLE_LINES)
    const heading = headingOf(block)
    if (sheets.at(-1)?.heading !== heading) sheets.push({ title: titles.at(-1) ?? "", rows: [], heading })
    for (const row of [...titles.map(rowOf), ...block]) sheets.at(-1)?.rows.push(row)
    left.push(paragraphs)
    paragraphs = []
  }
  return { sheets, left: [...left.flat(), ...paragraphs] }
}

function tableOf(name: string, rows: readonly HtmlRow[], allowance: Allowance): Table {
  const sheet = new SheetCells(name, allowance)
  /** For each column, the first row that no merged cell from above covers. */
  const freeFrom: number[] = []
  for (const [row, { cells, hidden }] of rows.entries()) {
    let column = 0
    for (const { text, rows: height, columns, struck } of cells) {
      while ((freeFrom[column] ?? 0) > row) column += 1
      sheet.put(row + 1, column + 1, text, { hiddenRow: hidden, struck })
      if (height * columns > 1) sheet.merge({ row, column, rows: height, columns })
      for (let at = column; at < Math.min(column + columns, MAX_COLUMNS); at++) freeFrom[at] = row + height
      column += columns
    }
  }
  return sheet.table()
}

/** The tables among these blocks as sheets. `name`: that of the file. A note counts the paragraphs that were not read. */
export function tablesAmong(blocks: readonly Block[], name: string): Table[] {
  const { sheets, left } = sheetsOf(blocks)
  if (sheets.length > MAX_SHEETS) unreadable({ code: "too_many_sheets", limit: MAX_SHEETS })
  const allowance = new Allowance()
  const note = { code: "text_outside_tables", data: { count: left.length, first: left[0]?.slice(0, 20) ?? "" } }
  return sheets.map(({ title, rows }, index) => {
    const own = title !== "" && title.length <= LONGEST_NAME ? title : `${name} (${index + 1})`
    const table = tableOf(sheets.length === 1 ? name : own, rows, allowance)
    return left.length === 0 ? table : { ...table, notes: [...(table.notes ?? []), note] }
  })
}

/** The tables of a web page: what office systems export as .xls, and what Excel and Word put on the clipboard. */
export function readHtml(html: string, name: string): Table[] {
  const tables = tablesAmong(blocksOf(html), name)
  return tables.length > 0 ? tables : unreadable({ code: "file_not_a_spreadsheet" })
}
