import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"

/**
 * A seat with its position: `row` from the front of its section, `column` from the left. `number`: its index in
 * `geometry.seats`.
 */
export type GridSeat = { seat: Seat; number: number; row: number; column: number }
/** The usable seats of one section. `rows[r]` from left to right, `columns[c]` from front to back. */
export type Grid = { area: string; firstRow: number; rows: GridSeat[][]; columns: GridSeat[][] }

/** Seats in neighbouring rows closer than this in x are one behind the other. */
export const OVERLAP = 0.95

/**
 * The usable seats of each section as rows and columns. Columns follow the real positions: if rows have different
 * lengths or are staggered, a column may shift by less than a seat, so that it runs from front to back.
 */
export function sectionGrids(geometry: HallGeometry, usable: (seat: Seat, number: number) => boolean): Grid[] {
  const areas = new Map<string, Numbered[]>()
  for (const [number, seat] of geometry.seats.entries()) {
    if (seat.area === "stage" || !usable(seat, number)) continue
    const list = areas.get(seat.area)
    if (list) list.push({ seat, number })
    else areas.set(seat.area, [{ seat, number }])
  }
  return [...areas.entries()].map(([area, seats]) => gridOf(area, seats, 0))
}

/** The grid of the rows from `from` (which becomes row 0) up to, but excluding, `to`. */
export function gridOfRows(grid: Grid, from: number, to: number): Grid {
  const seats = grid.rows.slice(from, Math.max(from, to)).flat()
  return gridOf(grid.area, seats, grid.firstRow + from)
}

type Numbered = Pick<GridSeat, "seat" | "number">

/** From left to right, then from the front. A hall has far fewer distinct positions across than seats, so only those are sorted. */
function fromLeft(seats: readonly Numbered[]): Numbered[] {
  const sorted: Numbered[] = []
  for (const [, behind] of [...groupedBy(seats, ({ seat }) => seat.x)].sort(([a], [b]) => a - b))
    sorted.push(...behind.sort((a, b) => a.seat.rowIndex - b.seat.rowIndex))
  return sorted
}

function gridOf(area: string, seats: readonly Numbered[], firstRow: number): Grid {
  const rows: GridSeat[][] = []
  const columns: GridSeat[][] = []
  let open: { x: number; rows: Set<number>; seats: GridSeat[] } | null = null
  for (const { seat, number } of fromLeft(seats)) {
    if (!open || seat.x - open.x > OVERLAP || open.rows.has(seat.rowIndex)) {
      open = { x: seat.x, rows: new Set(), seats: [] }
      columns.push(open.seats)
    }
    open.rows.add(seat.rowIndex)
    const placed = { seat, number, row: seat.rowIndex - firstRow, column: columns.length - 1 }
    open.seats.push(placed)
    const row = rows[placed.row]
    if (row) row.push(placed)
    else rows[placed.row] = [placed]
  }
  for (const column of columns) column.sort((a, b) => a.row - b.row)
  return { area, firstRow, rows: Array.from(rows, (row) => row ?? []), columns }
}
