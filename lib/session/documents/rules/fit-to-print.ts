import type { Locale } from "@/lib/kernel/locale"
import { storedDaysInWords, weekdaysInWords } from "@/lib/kernel/official/reworded"
import type { ReportBlock, ReportTable } from "../schema/report"

type Grid = Pick<ReportTable, "columns" | "rows">

/** The table without the columns in which no row has anything, unless they are filled in by hand. */
export function withoutEmptyColumns<T extends Grid>(table: T): T {
  const used = table.columns.map(({ byHand }, at) => byHand || table.rows.some((row) => (row[at] ?? "") !== ""))
  if (!used.includes(true)) return table
  const isUsed = (_: unknown, at: number): boolean => used[at] === true
  return { ...table, columns: table.columns.filter(isUsed), rows: table.rows.map((row) => row.filter(isUsed)) }
}

const inWords = (cell: string, locale: Locale): string => weekdaysInWords(storedDaysInWords(cell, locale))

const withOfficialHeads = (table: ReportTable): ReportTable => ({
  ...table,
  title: weekdaysInWords(table.title),
  ...(table.continued && { continued: weekdaysInWords(table.continued) }),
  columns: table.columns.map((column) => ({ ...column, header: weekdaysInWords(column.header) })),
})

function printedTable(table: ReportTable, locale: Locale, none: string): ReportBlock[] {
  const rows = table.rows.map((row) => row.map((cell) => (typeof cell === "string" ? inWords(cell, locale) : cell)))
  if (table.handwritten) return [{ ...table, rows }]
  if (rows.length > 0) return [withoutEmptyColumns({ ...table, rows })]
  return [...(table.title ? [{ kind: "heading", text: table.title } as const] : []), { kind: "text", text: none }]
}

/**
 * The blocks as a reader gets them: days in words, no empty column, and no heading with nothing below it. A table without rows
 * says `none`. A paragraph stays as it was written. A workbook keeps all its columns and its ISO days, because it is read in again.
 */
export function fitToPrint(blocks: readonly ReportBlock[], locale: Locale, none: string): ReportBlock[] {
  const filled = blocks.flatMap((block): ReportBlock[] => {
    if (block.kind === "table") return printedTable(withOfficialHeads(block), locale, none)
    if (block.kind === "facts")
      return [{ ...block, rows: block.rows.map(([label, value]) => [label, inWords(value, locale)] as const) }]
    if (block.kind === "heading" || block.kind === "page") return [{ ...block, text: weekdaysInWords(block.text) }]
    return block.kind === "text" && block.text.trim() === "" ? [] : [block]
  })
  const endsPart = (next?: ReportBlock): boolean => !next || ["heading", "page", "closing"].includes(next.kind)
  return filled.filter(({ kind }, at) => kind !== "heading" || !endsPart(filled[at + 1]))
}
