import { parse } from "csv-parse/sync"
import type { FileNote } from "@/lib/kernel/file-note"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { cellText } from "@/lib/kernel/when/plain"
import { checkPlace, checkText } from "./limits"
import { spacedRows } from "./spaced"

/** Of two that fit equally the first counts: nobody types a tab into a cell. */
const DELIMITERS = ["\t", ",", ";", "，", "|"] as const
/** The lines of Markdown around a block that was copied from a chat. They would count against the delimiter. */
const FENCE = /^[ \t]{0,8}(?:`{3,9}|~{3,9}) ?[a-z]{0,12}[ \t]{0,8}$/gim
/** 何立秋 13,800,138,000: these commas part no cells. Behind a comma they could, and are left. */
const GROUPED_MOBILE = /(?<=[\p{Script=Han} \t:：，|])1[3-9](?:,\d{3}){3}(?!\d)/gu
/** So much shows how a file is written. */
const SAMPLE_ROWS = 60
const SAMPLE_SIGNS = 100_000

type Options = { to?: number; quoted?: boolean }

const parsed = (text: string, delimiter: string, { to, quoted = true }: Options = {}): string[][] =>
  parse(text, {
    bom: true,
    delimiter,
    relax_column_count: true,
    relax_quotes: true,
    skip_empty_lines: false,
    record_delimiter: ["\r\n", "\n", "\r"],
    ...(quoted ? {} : { quote: false }),
    ...(to === undefined ? {} : { to }),
  })

/** True when a cell contains whole rows: a quotation mark was opened and never closed, or closed much later. */
function swallows(rows: readonly (readonly string[])[], delimiter: string): boolean {
  const width = Math.max(...rows.slice(0, SAMPLE_ROWS).map(({ length }) => length), 0)
  const isRow = (line: string): boolean => width > 2 && line.split(delimiter).length === width
  return rows.some((row) => row.some((cell) => cell.includes("\n") && cell.split("\n").slice(1, -1).some(isRow)))
}

/**
 * The rows of the text. A stray quotation mark must not take the rows after it: then quotes are read as text, and only
 * those around a whole cell are removed.
 */
function rowsOf(text: string, delimiter: string): { lines: string[][]; quoted: boolean } {
  try {
    const lines = parsed(text, delimiter)
    if (!swallows(lines, delimiter)) return { lines, quoted: true }
  } catch {}
  const lines = parsed(text, delimiter, { quoted: false })
  return { lines: lines.map((row) => row.map((cell) => cell.replace(/^"(.*)"$/s, "$1"))), quoted: false }
}

/** The part of the rows that have the most usual number of cells, and that number. 0 when most have one cell. */
function evenness(text: string, delimiter: string): { share: number; width: number } {
  let rows: string[][]
  try {
    rows = parsed(text.slice(0, SAMPLE_SIGNS), delimiter, { to: SAMPLE_ROWS }).filter((row) =>
      row.some((cell) => cell.trim() !== ""),
    )
  } catch {
    return { share: 0, width: 1 }
  }
  const counts = new Map<number, number>()
  for (const { length } of rows) counts.set(length, (counts.get(length) ?? 0) + 1)
  const [width, count] = [...counts].filter(([length]) => length > 1).sort((a, b) => b[1] - a[1] || b[0] - a[0])[0] ?? [
    1, 0,
  ]
  return { share: rows.length === 0 ? 0 : count / rows.length, width }
}

/**
 * The delimiter that gives every row the same number of cells. How often a mark occurs says nothing: notes are full of
 * commas.
 */
function delimiterOf(text: string): { mark: string; share: number } {
  const named = /^sep=(.)\r?\n/.exec(text)?.[1]
  if (named) return { mark: named, share: 1 }
  const found = DELIMITERS.map((mark) => ({ mark, ...evenness(text, mark) }))
  const best = found.reduce((leader, candidate) => (candidate.share > leader.share + 0.01 ? candidate : leader))
  return best.share > 0 ? best : { mark: text.includes("\t") ? "\t" : ",", share: 0 }
}

/** The cells of each line, and what was assumed to find them. */
function cellsOf(text: string, lines: readonly string[]): { rows: string[][]; notes: FileNote[] } {
  const { mark, share } = delimiterOf(text)
  const spaced = share < 0.5 && !text.includes("\t") ? spacedRows(lines) : null
  if (spaced) return spaced
  const { lines: rows, quoted } = rowsOf(text, mark)
  if (/^sep=.\r?\n/.test(text)) rows[0] = []
  const notes: FileNote[] = quoted ? [] : [{ code: "quotes_as_text" }]
  if (!",\t;".includes(mark)) notes.push({ code: "delimiter", data: { delimiter: mark } })
  return { rows, notes }
}

/** The rows of separated values or of typed lines, all cells as text. Blank lines are kept, so that row numbers match the file. */
export function readCsv(pasted: string, sheet: string): Table {
  const text = pasted.replace(FENCE, "").replace(GROUPED_MOBILE, (digits) => digits.replaceAll(",", ""))
  const lines = text.split(/\r\n|[\r\n]/)
  const { rows: written, notes } = cellsOf(text, lines)
  const rows = written.map((line) => line.map((value): Cell => (value.trim() === "" ? null : cellText(value))))
  rows.forEach((cells, index) => {
    while (cells.length > 0 && cells.at(-1) === null) cells.pop()
    if (cells.length > 0) checkPlace(sheet, index + 1, cells.length)
    for (const cell of cells) if (typeof cell === "string") checkText(sheet, index + 1, cell)
  })
  while (rows.length > 0 && rows.at(-1)?.length === 0) rows.pop()
  // Quoted cells and tabs come from a spreadsheet, where the cells are what was written.
  const typed = !/\t|(?:^|[,;])"/m.test(text)
  return {
    sheet,
    rows,
    ...(typed ? { lines: lines.slice(0, rows.length).map(cellText) } : {}),
    ...(notes.length > 0 ? { notes } : {}),
  }
}
