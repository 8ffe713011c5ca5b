import { numberOf } from "@/lib/kernel/chinese-number"
import { groupedBy } from "@/lib/kernel/grouped"
import type { PlacedCell, SketchSeat } from "./sketch-cells"

type SeatCell = PlacedCell & { cell: SketchSeat }
export const isSeat = (placed: PlacedCell): placed is SeatCell => placed.cell.kind === "seat"

/** What stands around the seats of a drawing: no seats themselves. */
export type Labels = {
  /** The labels of rows, by row of the sheet. */
  rows: ReadonlyMap<number, string>
  /** Rows of seat numbers above or below the seats: the number of each column. */
  numbers: ReadonlyMap<number, ReadonlyMap<number, string>>
  /** Cells that look like seats and are labels, numbers or sums. */
  others: ReadonlySet<PlacedCell>
}

/** 3, 十二, C as a number, to see whether labels count. Null when the text is none of them. */
function countOf(text: string): number | null {
  if (/^[A-Z]$/i.test(text)) return text.toUpperCase().charCodeAt(0) - 64
  return /^(?:\d{1,3}|[一二三四五六七八九十]{1,3})$/.test(text) ? Number(numberOf(text) ?? Number.NaN) || null : null
}

const groupByRow = (cells: readonly SeatCell[]) => groupedBy(cells, ({ row }) => row)

/** The share of rows that must have a label for a column to count as row labels. */
const MOST = 0.8

/** True when the labels count up or down: by one, or with a few left out. */
function counts(labels: readonly string[], mayLeaveOut: boolean): boolean {
  const values = labels.flatMap((label) => countOf(label) ?? [])
  const steps = values.slice(1).map((value, at) => value - (values[at] ?? 0))
  const [first = 0] = steps
  const single = steps.filter((step) => Math.abs(step) === 1).length
  return (
    values.length === labels.length &&
    single > 0 &&
    steps.every((step) => Math.sign(step) === Math.sign(first) && Math.abs(step) <= 3) &&
    (single === steps.length || (mayLeaveOut && single >= steps.length / 2))
  )
}

/** Row labels without the word 排, as the outermost column on one side. */
function headColumn(
  rows: readonly SeatCell[][],
  side: "left" | "right",
  known: ReadonlyMap<number, string>,
): Map<number, SeatCell> | null {
  const outer = side === "left" ? Math.min : Math.max
  const edge = outer(...rows.flat().map((cell) => cell.column))
  const heads = rows.flatMap((cells) => cells.filter((cell) => cell.column === edge && countOf(cell.text) !== null))
  const found = new Map(heads.map((cell) => [cell.row, cell]))
  // A row of seat numbers at the edge has no label itself.
  if (heads.length < Math.min(MOST * rows.length, rows.length - 1)) return null
  // The labels of the other side once more.
  if (known.size > 0) return heads.every((cell) => known.get(cell.row) === cell.text.toUpperCase()) ? found : null
  const inner = (cells: readonly SeatCell[]) => cells.filter((cell) => cell.column !== edge)
  // Seats round a table stand alone at the sides, too.
  if (rows.filter((cells) => inner(cells).length > 1).length < rows.length / 2) return null
  const labels = heads.map((cell) => cell.text)
  const bare = rows.every((cells) => inner(cells).every((cell) => cell.cell.label === null))
  if (!counts(labels, bare)) return null
  // The same labels at both ends of every row.
  const labelled = rows.filter(([first]) => first && found.has(first.row))
  const framed = ([first, ...cells]: readonly SeatCell[]): boolean =>
    cells.at(-1)?.text === first?.text && cells.some(({ text }) => text !== first?.text)
  if (labelled.every(framed)) return found
  const apart = rows.every((cells) => !cells.some((cell) => Math.abs(cell.column - edge) === 1))
  // With the column, a number would be there twice in a row: it cannot be a seat of the row. More than twice, it is no
  // number of a seat at all.
  const doubled = rows.filter((cells) => {
    const head = cells.find((placed) => placed.column === edge)?.text
    return inner(cells).filter((cell) => cell.text === head).length === 1
  })
  if (!apart && !bare && doubled.length < Math.min(2, rows.length)) return null
  return found
}

/** Rows of numbers above or below seats that have none of their own, or beside rows that all have a label. */
function numberRows(rows: ReadonlyMap<number, readonly SeatCell[]>, named: ReadonlySet<number>): number[] {
  const all = [...rows.keys()].sort((a, b) => a - b)
  const numbered = all.filter(
    (row) =>
      (rows.get(row) ?? []).length > 1 && rows.get(row)?.every(({ cell }) => cell.label !== null && cell.row === null),
  )
  const others = all.filter((row) => !numbered.includes(row))
  const cells = others.flatMap((row) => rows.get(row) ?? [])
  const bare = cells.filter(({ cell }) => cell.label === null).length
  if (others.length > 0 && numbered.length <= others.length && bare > 0.5 * cells.length) return numbered
  // Labelled rows leave out the row of numbers at the edge.
  const unnamed = numbered.filter((row) => !named.has(row))
  const edge = unnamed.every((row) => !named.has(row - 1) || !named.has(row + 1))
  return named.size > 0 &&
    unnamed.length > 0 &&
    unnamed.length <= named.size &&
    all.every((row) => named.has(row) || unnamed.includes(row)) &&
    edge
    ? unnamed
    : []
}

/** Numbers below or beside a word such as 合计. */
function sums(cells: readonly PlacedCell[], seats: readonly SeatCell[]): SeatCell[] {
  const totals = cells.filter((placed) => placed.cell.kind === "total")
  return totals.flatMap((total) => {
    const first = !seats.some((seat) => seat.row === total.row && seat.column < total.column)
    const own = seats.filter((seat) => seat.column === total.column && /^\d+$/.test(seat.text))
    const beside = first && own.length === 0 ? seats.filter((seat) => seat.row === total.row) : []
    return [...own, ...beside]
  })
}

/** What follows the word 图例 or a remark. */
function legends(cells: readonly PlacedCell[], seats: readonly SeatCell[]): SeatCell[] {
  const words = cells.filter(({ text }) => /^(?:图例|说明|备注|注)[:：]?|表示/.test(text))
  return seats.filter(({ row, column }) => words.some((word) => word.row === row && word.column <= column))
}

/** An outermost column that counts the seats of its rows. */
function rowTotals(seats: readonly SeatCell[]): SeatCell[] {
  const rows = [...groupByRow(seats).values()].filter((cells) => cells.length > 1)
  for (const outer of [Math.max, Math.min]) {
    const edge = outer(...rows.flat().map((cell) => cell.column))
    const totals = rows.flatMap((cells) => {
      const inner = cells.filter((cell) => cell.column !== edge)
      const own = cells.find((cell) => cell.column === edge && Number(cell.cell.label) === inner.length)
      const unlikely = inner.every(({ cell }) => cell.label === null || cell.label === own?.cell.label)
      return own && (unlikely || inner.some(({ cell }) => cell.label === own.cell.label)) ? [own] : []
    })
    if (rows.length > 1 && totals.length === rows.length) return totals
  }
  return []
}

/** Titles and remarks: text that has nothing but words in its row, in a sheet whose rows have several seats. */
function captions(cells: readonly PlacedCell[], seats: readonly SeatCell[]): SeatCell[] {
  if (![...groupByRow(seats).values()].some((row) => row.length > 2)) return []
  return [...groupedBy(cells, ({ row }) => row).values()].flatMap((line) => {
    const [only, ...more] = line.filter(({ cell }) => cell.kind !== "words" && cell.kind !== "stage")
    return only && more.length === 0 && isSeat(only) && only.text.length > 4 && only.cell.label === null ? only : []
  })
}

/** The cells of a whole sheet, with its titles and legends as words. Neither the stage nor the hall gets a seat from them. */
export function withCaptions(cells: readonly PlacedCell[]): PlacedCell[] {
  const seats = cells.filter(isSeat)
  const words = new Set<PlacedCell>([...captions(cells, seats), ...legends(cells, seats)])
  return cells.map((placed) => (words.has(placed) ? { ...placed, cell: { kind: "words" } } : placed))
}

/**
 * Tells the seats of a drawing from what is written around them: row labels on either side or in an aisle, numbers of
 * seats above or below, and sums. `cells` without the rows of the stage.
 */
export function labelsOf(cells: readonly PlacedCell[]): Labels {
  const rows = new Map<number, string>()
  for (const { row, cell } of cells) if (cell.kind === "row" && !rows.has(row)) rows.set(row, cell.label)
  const all = cells.filter(isSeat)
  const others = new Set<PlacedCell>(sums(cells, all))
  for (const total of rowTotals(all.filter((placed) => !others.has(placed)))) others.add(total)
  const left = () => groupByRow(all.filter((placed) => !others.has(placed)))
  const numbers = new Map<number, ReadonlyMap<number, string>>()
  const takeNumbers = (named: ReadonlySet<number>): void => {
    const lines = left()
    for (const row of numberRows(lines, named)) {
      const line = lines.get(row) ?? []
      numbers.set(row, new Map(line.map(({ column, cell }) => [column, cell.label ?? ""])))
      for (const cell of line) others.add(cell)
    }
  }
  takeNumbers(new Set(rows.keys()))
  if (rows.size === 0)
    for (const side of ["left", "right"] as const) {
      const wide = [...left().values()].filter((line) => line.length > 1)
      const heads = wide.length > 0 ? headColumn(wide, side, rows) : null
      if (!heads) continue
      for (const [row, cell] of heads) {
        rows.set(row, cell.text.toUpperCase())
        others.add(cell)
      }
      if (numbers.size === 0) takeNumbers(new Set(rows.keys()))
    }
  // Seats that name their row themselves: 3排5座.
  for (const [row, line] of left()) {
    const [own, ...more] = new Set(line.map(({ cell }) => cell.row))
    if (!rows.has(row) && own && more.length === 0) rows.set(row, own)
  }
  return { rows, numbers, others }
}

/** True when the texts of a row cannot number its seats, because they repeat: delegations, or the row itself. */
export const repeats = (line: readonly PlacedCell[]): boolean => {
  const labels = line.flatMap(({ cell }) => (cell.kind === "seat" && cell.label !== null ? [cell.label] : []))
  return labels.length > 1 && new Set(labels).size <= labels.length / 2
}
