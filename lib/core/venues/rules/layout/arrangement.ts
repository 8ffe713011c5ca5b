import type { HallTable } from "../../schema"
import type { PlacedTable } from "../../schema/hall-parts"
import type { Slot } from "./slots"

/** The position of a seat in its section: x from the middle line, y from the top. */
export type Spot = { x: number; y: number; angle?: number; table?: string }

export type Arrangement = {
  /** For every row, one position per slot, including free ones. */
  spots: Spot[][]
  /** The positions of row labels; empty when tables have labels. */
  rowMarks: { row: number; x: number; y: number }[]
  tables: Omit<HallTable, "area">[]
  /** The depth of the section. */
  height: number
  /** True when people reach every seat without passing others, as with chairs around tables. */
  open: boolean
}

/** A row of a section as layouts need it. `id`: see rowId. `gap`: free space in front of the row. */
export type LayoutRow = {
  id: string
  label: string
  main: boolean
  gap: number
  slots: readonly Slot[]
  table?: PlacedTable | undefined
}

/** The distance between the label of a row and its first seat. */
export const MARK_GAP = 1.1
