import { parse } from "csv-parse/sync"
import { decoded } from "@/lib/kernel/decoded"
import type { FileNote } from "@/lib/kernel/file-note"
import type { Cell } from "@/lib/kernel/sheet"
import { cellText } from "@/lib/kernel/when/plain"
import { checkPlace, checkText, unreadable } from "./limits"
import type { SheetCells } from "./worksheet"

const DELIMITERS = [",", ";", "\t", "，", "|"] as const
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
function delimiterOf(text: string): string {
  const named = /^sep=(.)\r?\n/.exec(text)?.[1]
  if (named) return named
  const found = DELIMITERS.map((mark) => ({ mark, ...evenness(text, mark) }))
  return found.reduce((best, candidate) => (candidate.share > best.share + 0.01 ? candidate : best)).mark
}

/** Binary data has zeros, or is mostly control characters. A stray one in a text does no harm. */
function isBinary(text: string): boolean {
  const head = text.slice(0, 4000)
  const control = head.split("").filter((c) => c < " " && !"\t\r\n\v\f".includes(c)).length
  return head.includes("\0") || control > head.length / 100
}

/** The rows of a CSV file, all cells as text. Blank lines are kept, so that row numbers match the file. */
export function readCsv(bytes: Uint8Array, sheet: string): SheetCells {
  const damaged = () => ({ text: new TextDecoder("gb18030").decode(bytes), encoding: "gb18030" as const })
  const { text, encoding } = decoded(bytes) ?? damaged()
  if (isBinary(text) || /^\s*<(!doctype|html|\?xml)/i.test(text)) unreadable({ code: "file_not_a_spreadsheet" })
  const delimiter = delimiterOf(text)
  const { lines, quoted } = rowsOf(text, delimiter)
  if (/^sep=.\r?\n/.test(text)) lines[0] = []
  const rows = lines.map((line) => line.map((value): Cell => (value.trim() === "" ? null : cellText(value))))
  rows.forEach((cells, index) => {
    while (cells.length > 0 && cells.at(-1) === null) cells.pop()
    if (cells.length > 0) checkPlace(sheet, index + 1, cells.length)
    for (const cell of cells) if (typeof cell === "string") checkText(sheet, index + 1, cell)
  })
  while (rows.length > 0 && rows.at(-1)?.length === 0) rows.pop()
  const notes: FileNote[] = quoted ? [] : [{ code: "quotes_as_text" }]
  const lost = text.split("\ufffd").length - 1
  if (lost > 0) notes.push({ code: "damaged_text", data: { count: lost } })
  if (encoding === "gb18030") notes.push({ code: "encoding", data: { encoding: "GB18030" } })
  if (!",\t;".includes(delimiter)) notes.push({ code: "delimiter", data: { delimiter } })
  return { rows, notes }
}
