import type { Grid, GridSeat } from "./grid"
import type { StripInput, Strips } from "./strips"

/**
 * Strips for a nearly full hall: delegations follow each other down the columns, and two neighbours may share one. If a
 * delegation would be split between the back of one column and the front of the next, the shared column is reversed. No
 * seats within the depth stay empty except at the end. Uses the smallest depth for everybody, at most `maxDepth`; null
 * when the section is too small.
 */
export function sharedStrips(grid: Grid, asks: readonly StripInput[], maxDepth: number): Strips | null {
  const needed = asks.reduce((sum, input) => sum + input.seats, 0)
  let capacity = 0
  for (let depth = 1; depth <= maxDepth; depth++) {
    capacity += grid.rows[depth - 1]?.length ?? 0
    if (capacity >= needed) return { seats: pour(grid, asks, depth), depth }
  }
  return null
}

function pour(grid: Grid, asks: readonly StripInput[], depth: number): Map<string, GridSeat[]> {
  const seats = new Map<string, GridSeat[]>(asks.map((input) => [input.key, []]))
  const columns = grid.columns.map((column) => column.filter(({ row }) => row < depth))
  let at = 0
  let left = asks[0]?.seats ?? 0
  for (const [index, column] of columns.entries()) {
    const turned = wouldPart(asks, at, left, column, columns[index + 1] ?? [])
    for (const seat of turned ? [...column].reverse() : column) {
      while (left === 0 && at < asks.length) {
        at++
        left = asks[at]?.seats ?? 0
      }
      const input = asks[at]
      if (!input) return seats
      seats.get(input.key)?.push(seat)
      left--
    }
  }
  return seats
}

/** True when the delegation that begins in `column` would be split between it and the next one. */
function wouldPart(
  asks: readonly StripInput[],
  at: number,
  left: number,
  column: readonly GridSeat[],
  next: readonly GridSeat[],
): boolean {
  let begins = left
  let who = at
  while (begins < column.length) {
    const following = asks[who + 1]?.seats
    if (following === undefined) return false
    if (begins + following > column.length) {
      const over = begins + following - column.length
      if (begins === 0 || over >= next.length) return false
      const firstRow = column[begins]?.row ?? 0
      const lastRow = next[over - 1]?.row ?? 0
      return lastRow < firstRow
    }
    begins += following
    who++
  }
  return false
}
