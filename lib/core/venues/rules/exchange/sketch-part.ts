import type { HallNumbering, HallRow } from "../../schema"
import type { SeatMark } from "../../schema/hall-parts"
import { rowLabels } from "../numbering"
import { rowPlaces } from "../row-places"
import type { PlacedCell } from "./sketch-cells"

export type SketchRow = { sheetRow: number; label: string; cells: readonly PlacedCell[] }
export type SketchPart = {
  rows: HallRow[]
  numbering: HallNumbering
  marks: Record<string, SeatMark>
  /** The position of a sheet column relative to the middle line. */
  xOf: (column: number) => number
}

type Block = { from: number; to: number }

/** The columns in use, separated by columns that are empty in all rows: the blocks between the aisles. */
function blocksOf(rows: readonly SketchRow[]): Block[] {
  const used = [...new Set(rows.flatMap((row) => row.cells.map((cell) => cell.column)))].sort((a, b) => a - b)
  const blocks: Block[] = []
  for (const column of used) {
    const last = blocks.at(-1)
    if (last && column === last.to + 1) last.to = column
    else blocks.push({ from: column, to: column })
  }
  return blocks
}

const SCHEMES: readonly HallNumbering[] = [
  { scheme: "center-out", oddSide: "left" },
  { scheme: "center-out", oddSide: "right" },
  { scheme: "left-to-right" },
  { scheme: "right-to-left" },
]

/** The numbering that most rows follow. Without numbers: odd left, even right. */
function schemeOf(rows: readonly SketchRow[]): HallNumbering {
  const labelled = rows.map((row) => row.cells.map(({ cell }) => (cell.kind === "seat" ? cell.label : null)))
  const fits = (numbering: HallNumbering): number =>
    labelled.reduce((sum, labels) => {
      const own = rowLabels(numbering, "", labels.length)
      return sum + labels.filter((label, index) => label === own[index]).length
    }, 0)
  let best = SCHEMES[0] as HallNumbering
  for (const scheme of SCHEMES) if (fits(scheme) > fits(best)) best = scheme
  return best
}

/**
 * Rows of seats as drawn on the sheet. Missing places within a row are stored as removed, so that all positions match
 * the sheet. Numbers that follow no rule are stored as set by hand.
 */
export function sketchPart(sketched: readonly SketchRow[], pitchBefore: (row: SketchRow) => number): SketchPart {
  const blocks = blocksOf(sketched)
  const numbering = schemeOf(sketched)
  const marks: Record<string, SeatMark> = {}
  const columnsOf = (row: SketchRow): Block[] =>
    blocks.map((block, index) => {
      const inside = row.cells.map((cell) => cell.column).filter((column) => column >= block.from && column <= block.to)
      if (inside.length === 0) return { from: block.from, to: block.from - 1 }
      const least = Math.min(...inside)
      const most = Math.max(...inside)
      // Only the outer edges of the outer blocks can move.
      return { from: index === 0 ? least : block.from, to: index === blocks.length - 1 ? most : block.to }
    })
  const rows = sketched.map((row, index): HallRow => {
    const spans = columnsOf(row)
    const seated = new Map(row.cells.map((cell) => [cell.column, cell]))
    let place = 0
    const missing: string[] = []
    for (const span of spans)
      for (let column = span.from; column <= span.to; column++) {
        if (!seated.has(column)) missing.push(`${index}/${place}`)
        place++
      }
    for (const local of missing) marks[local] = { removed: true }
    const only = spans[0]
    const whole = blocks[0]
    const offset = blocks.length === 1 && only && whole ? (only.from - whole.from - (whole.to - only.to)) / 2 : 0
    const gap = pitchBefore(row)
    return {
      label: row.label,
      blocks: spans.map((span) => span.to - span.from + 1),
      ...(offset === 0 ? {} : { offset }),
      ...(index === 0 || gap === 0 ? {} : { gap }),
    }
  })
  for (const [index, row] of sketched.entries()) markCells(row, index, rows[index], marks, numbering)
  const whole = blocks.map((block) => block.to - block.from + 1)
  const xs = rowPlaces({ label: "", blocks: whole.length > 0 ? whole : [0] }, whole).map((place) => place.x)
  const columns = blocks.flatMap((block) =>
    Array.from({ length: block.to - block.from + 1 }, (_, at) => block.from + at),
  )
  return { rows, numbering, marks, xOf: (column) => between(columns, xs, column) }
}

/** The marks of a row's seats: out of use, accessible, or a number of their own. */
function markCells(
  row: SketchRow,
  index: number,
  made: HallRow | undefined,
  marks: Record<string, SeatMark>,
  numbering: HallNumbering,
): void {
  if (!made) return
  const total = made.blocks.reduce((sum, count) => sum + count, 0)
  const places = Array.from({ length: total }, (_, place) => place).filter(
    (place) => marks[`${index}/${place}`]?.removed !== true,
  )
  const half = (total - 1) / 2
  const shape = {
    left: places.filter((place) => place < half).length,
    middle: places.filter((place) => place === half).length,
  }
  const own = rowLabels(numbering, made.label, places.length, { ...shape, blocks: [], before: 0 })
  const cells = [...row.cells].sort((a, b) => a.column - b.column)
  const written = cells.map(({ cell }) => (cell.kind === "seat" ? cell.label : null))
  const meant = meantLabels(numbering, written, own)
  places.forEach((place, at) => {
    const cell = cells[at]?.cell
    if (cell?.kind !== "seat") return
    const label = meant[at]
    const mark: SeatMark = {
      ...(label !== undefined && label !== own[at] ? { label: label.slice(0, 12) } : {}),
      ...(cell.blocked ? { blocked: true } : {}),
      ...(cell.accessible ? { accessible: true } : {}),
    }
    if (Object.keys(mark).length > 0) marks[`${index}/${place}`] = mark
  })
}

/** The labels of a row. Seats without one (×) get the number that fits their neighbours, or else a free number. */
function meantLabels(numbering: HallNumbering, written: readonly (string | null)[], own: readonly string[]): string[] {
  const count = written.length
  const fits = (labels: readonly string[]): boolean =>
    written.every((label, at) => label === null || label === labels[at])
  if (fits(own)) return [...own]
  for (let left = 0; left <= count; left++)
    for (const middle of [0, 1]) {
      if (left + middle > count || numbering.scheme !== "center-out") continue
      const labels = rowLabels(numbering, "", count, { left, middle, blocks: [], before: 0 })
      if (fits(labels)) return labels
    }
  const taken = new Set(written)
  let next = 1
  return written.map((label, at) => {
    if (label !== null) return label
    const usual = own[at] ?? ""
    if (!taken.has(usual)) {
      taken.add(usual)
      return usual
    }
    while (taken.has(String(next))) next++
    taken.add(String(next))
    return String(next)
  })
}

/** The x of a column: that of its seats, or interpolated from the nearest ones. */
function between(columns: readonly number[], xs: readonly number[], column: number): number {
  const after = columns.findIndex((other) => other >= column)
  const first = 0
  const last = columns.length - 1
  const x = (index: number): number => xs[index] ?? 0
  const c = (index: number): number => columns[index] ?? 0
  if (columns.length === 0) return column
  if (after < 0) return x(last) + column - c(last)
  if (after === first || c(after) === column) return x(after) + column - c(after)
  const share = (column - c(after - 1)) / (c(after) - c(after - 1))
  return x(after - 1) + share * (x(after) - x(after - 1))
}
