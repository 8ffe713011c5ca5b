import { type Cell, isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { SheetContext } from "../by-values"
import { type Label, whenLabel } from "./labels"

/** The content of a cell, and the cell in which it stands: the first one where cells are merged. */
export type CellAt = (row: number, column: number) => { cell: Cell; source: string }

/** A larger merged area is no meeting. */
const LARGEST = 2000

/** Reads merged cells as if each of them had the content. */
function cellsOf({ rows, merges = [] }: Table): CellAt {
  const first = new Map<string, { row: number; column: number }>()
  // Areas that lie over each other are no merged cells: together they are no larger than the sheet.
  let left = rows.length * 200
  for (const { row, column, ...size } of merges) {
    if (size.rows * size.columns > LARGEST) continue
    left -= Math.min(size.rows, rows.length) * size.columns
    if (left < 0) break
    for (let y = row; y < Math.min(row + size.rows, rows.length); y++)
      for (let x = column; x < Math.min(column + size.columns, 200); x++) first.set(`${y}:${x}`, { row, column })
  }
  return (row, column) => {
    const at = first.get(`${row}:${column}`) ?? { row, column }
    return { cell: rows[at.row]?.[at.column] ?? null, source: `${at.row}:${at.column}` }
  }
}

const HOURS = /^(\d{1,2}) ?[-–] ?(\d{1,2})$/

/** How many rows below the head are looked at to tell what a column holds. */
export const LOOKED_AT = 40

/** A sheet whose merged cells all have their content, with what its cells can be as labels. */
export class SheetView {
  readonly width: number
  readonly rows: Table["rows"]
  readonly at: CellAt

  constructor(
    table: Table,
    readonly context: SheetContext,
  ) {
    const { rows } = table
    this.rows = rows
    this.at = cellsOf(table)
    this.width = Math.min(100, Math.max(0, ...rows.slice(0, 60).map((row) => row.length)))
  }

  when(row: number, column: number): Label | null {
    if (this.isInChainOfHours(row, column)) return { clock: this.text(row, column) }
    return whenLabel(this.at(row, column).cell, this.context.when)
  }

  /** 9-10 above 10-11 is an hour, and no day of September. */
  private isInChainOfHours(row: number, column: number): boolean {
    const hoursAt = (at: number): number[] => HOURS.exec(this.text(at, column))?.slice(1).map(Number) ?? []
    const [from, to] = hoursAt(row)
    return from !== undefined && from !== to && (hoursAt(row + 1)[0] === to || hoursAt(row - 1)[1] === from)
  }

  text(row: number, column: number): string {
    return textOf(this.at(row, column).cell).trim()
  }

  /** How many cells of a column have content, and how many of them are days or times. */
  below(column: number, from: number): { filled: number; when: number; numbers: number } {
    const count = { filled: 0, when: 0, numbers: 0 }
    for (let row = from; row < Math.min(from + LOOKED_AT, this.rows.length); row++) {
      const text = this.text(row, column)
      if (text === "" || (this.rows[row] ?? []).filter((cell) => !isBlank(cell)).length < 2) continue
      count.filled += 1
      if (this.when(row, column)) count.when += 1
      if (/^\d{1,2}$/.test(text)) count.numbers += 1
    }
    return count
  }

  columnsWith(has: (column: number) => boolean): number[] {
    return Array.from({ length: this.width }, (_, column) => column).filter(has)
  }
}
