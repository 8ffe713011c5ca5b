import type { HallNumbering, Seat } from "../../schema"
import { type RowShape, rowLabels } from "../numbering"
import type { Spot } from "./arrangement"
import { isThere, type Slot } from "./slots"

/** A wider gap between two free seats is an aisle. */
const AISLE_GAP = 1.45

type Placed = { slot: Slot; spot: Spot }
export type RowSeat = { slot: Slot; spot: Spot; label: string; block: number; aisle: boolean }

/** The existing places of a row in counting order: from left to right, or around the table. */
function present(slots: readonly Slot[], spots: readonly Spot[]): Placed[] {
  const there: Placed[] = []
  let hasFree = false
  slots.forEach((slot, index) => {
    const spot = spots[index]
    if (!spot || !isThere(slot)) return
    hasFree ||= slot.free !== undefined
    there.push({ slot, spot: slot.free ? { ...spot, ...slot.free } : spot })
  })
  return hasFree ? there.sort((a, b) => a.spot.x - b.spot.x) : there
}

/** Splits free seats into blocks where the gap is wide. */
function freeBlocks(placed: readonly Placed[]): number[] {
  let block = 0
  return placed.map(({ spot }, index) => {
    const before = placed[index - 1]
    if (before && spot.x - before.spot.x > AISLE_GAP) block++
    return block
  })
}

function shapeOf(placed: readonly Placed[], blocks: readonly number[], free: boolean, before: number): RowShape {
  const count = placed.length
  if (free) return { left: Math.floor(count / 2), middle: count % 2, blocks, before }
  const onSide = (side: number): number => placed.filter(({ slot }) => slot.side === side).length
  return { left: onSide(-1), middle: onSide(0), blocks, before }
}

/**
 * The seats of one row with labels and aisles. `open`: chairs around a table, so nobody has to be passed. `before`: the
 * number of seats in earlier rows, for continuous numbering.
 */
export function seatRow(
  row: { label: string; slots: readonly Slot[]; spots: readonly Spot[] },
  numbering: HallNumbering,
  { open, before }: { open: boolean; before: number },
): RowSeat[] {
  const placed = present(row.slots, row.spots)
  const free = placed.length > 0 && placed.every(({ slot }) => slot.free !== undefined)
  const blocks = free ? freeBlocks(placed) : placed.map(({ slot }) => slot.block)
  const labels = rowLabels(numbering, row.label, placed.length, shapeOf(placed, blocks, free, before))
  return placed.map(({ slot, spot }, index) => ({
    slot,
    spot,
    label: slot.mark.label ?? labels[index] ?? "",
    block: blocks[index] ?? 0,
    aisle: open || blocks[index - 1] !== blocks[index] || blocks[index + 1] !== blocks[index],
  }))
}

/**
 * Whether there is a voting unit, as set for the seat, else for its row, else for its section. Returned only if there
 * is none.
 */
export const votesOf = (...choices: readonly (boolean | undefined)[]): Pick<Seat, "votes"> =>
  choices.find((choice) => choice !== undefined) === false ? { votes: false } : {}
