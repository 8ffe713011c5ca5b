import type { DeputyLayout, FillingOrder } from "../schema/orders"
import type { Grid, GridSeat } from "./grid"
import { fillingSequence, middleOf } from "./orders/filling"
import type { StripInput, Strips } from "./strips"

/**
 * 横排法: the delegations follow each other along the rows from the front, without empty seats. With
 * `snakeRows`, every second row is reversed, so that a delegation that continues in the next row stays connected. Null
 * when the section is too small. People without delegations whose order `inside` starts at the centre take the middle of
 * their last row.
 */
export function bandStrips(
  grid: Grid,
  asks: readonly StripInput[],
  layout: Exclude<DeputyLayout, "strips">,
  inside?: FillingOrder,
): Strips | null {
  const all = grid.rows.flat()
  const isCentred = (inside === "centreLeft" || inside === "centreRight") && asks.every(({ key }) => key === "")
  const sequence = isCentred ? fillingSequence(all, inside, middleOf(all)) : fillingSequence(all, layout, 0)
  const needed = asks.reduce((sum, input) => sum + input.seats, 0)
  if (sequence.length < needed) return null
  const seats = new Map<string, GridSeat[]>()
  let at = 0
  for (const input of asks) {
    seats.set(input.key, sequence.slice(at, at + input.seats))
    at += input.seats
  }
  return { seats, depth: 1 + (sequence[needed - 1]?.row ?? -1) }
}
