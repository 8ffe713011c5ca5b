import { paperSheet } from "@/lib/kernel/paper-size"
import type { ReportBlock, ReportPaper, ReportTable } from "../schema/report"
import { ems, POINTS_PER_MM } from "./fit"

// Widths are in ems of a table's type, as templates/report.typ sets it.

const TYPE_SIZE = 9.5
const PADDING = 1
/** A line up to this length is a name, a day or the like, and should not wrap. A longer one is prose. */
const SHORT = 14
/** Prose that wraps anyway keeps the first part of its column, and the second where others need more. */
const PROSE_KEEPS = [0.85, 0.65]

type Page = Pick<ReportPaper, "official" | "landscape" | "size">

function typeArea({ official, landscape, size = "a4" }: Page): number {
  const sheet = paperSheet(size)[landscape ? "long" : "short"] - (size === "a5" ? 20 : 36)
  return ((official ? 156 : sheet) * POINTS_PER_MM) / TYPE_SIZE
}

const sum = (widths: readonly number[]): number => widths.reduce((a, b) => a + b, 0)
const widest = (widths: readonly number[]): number => widths.reduce((a, b) => Math.max(a, b), 0) + PADDING

function fitted(table: ReportTable, whole: number, [keeps = 1, ...less]: readonly number[] = PROSE_KEEPS): ReportTable {
  const unit = whole / sum(table.columns.map(({ width }) => width))
  const columns = table.columns.map((column, at) => {
    const given = column.width * unit
    const cells = table.rows.map((row) => String(row[at] ?? ""))
    const lines = [...new Set([column.header, ...cells])].flatMap((cell) => cell.split("\n")).map((line) => ems(line))
    const short = widest(lines.filter((width) => width <= SHORT))
    const isWrittenIn = column.byHand || (table.handwritten && cells.some((cell) => cell.trim() === ""))
    const kept = isWrittenIn ? given : widest(lines) <= given ? widest(lines) : given * keeps
    return { column, given, lacks: Math.max(short, kept) - given }
  })
  const spare = sum(columns.map(({ lacks }) => Math.max(0, -lacks)))
  if (less.length > 0 && sum(columns.map(({ lacks }) => lacks)) > 0) return fitted(table, whole, less)
  const widened: typeof columns = []
  const taken = (): number => sum(widened.map(({ lacks }) => lacks))
  for (const each of columns.filter(({ lacks }) => lacks > 0).sort((a, b) => a.lacks - b.lacks))
    if (taken() + each.lacks <= spare) widened.push(each)
  if (widened.length === 0) return table
  const change = (each: (typeof columns)[number]): number =>
    widened.includes(each) ? each.lacks : (Math.min(0, each.lacks) * taken()) / spare
  return { ...table, columns: columns.map((each) => ({ ...each.column, width: each.given + change(each) })) }
}

/** Widens the columns in which a short line would wrap, with the room that others can spare. Room to write in stays. */
export const fitColumns = (blocks: readonly ReportBlock[], page: Page): ReportBlock[] =>
  blocks.map((block) => (block.kind === "table" ? fitted(block, typeArea(page)) : block))
