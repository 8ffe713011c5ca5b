import type { HallRow } from "../../schema"
import { tableSize } from "../layout/placed-tables"
import type { FloorDescription } from "./convert"
import { CHAIR_REACH } from "./objects"
import { NAME_ROOM, snapped } from "./space"
import { nextTableNumber, tableSection } from "./tables"

/** A table of a first layout. Without a `label` it gets the next free number. */
export type WantedTable = {
  readonly chairs: number
  readonly label?: string
  readonly name?: string
  readonly main?: boolean
}

/** The width of the drawing on a screen or a sheet, divided by its height. */
const ASPECT = 1.3
const WALL = 0.5

/** Round tables in a grid, in the order given, with space for the names beside the chairs. The first has the id "0/0". */
export function layOutTables(name: string, tables: readonly WantedTable[]): FloorDescription {
  const diameter = tableSize("round", Math.max(1, ...tables.map(({ chairs }) => chairs))).width + 2 * CHAIR_REACH
  const cell = { x: 2 * snapped(diameter / 2 + NAME_ROOM.x), y: 2 * snapped(diameter / 2 + NAME_ROOM.y) }
  const extent = (columns: number): number =>
    Math.max(columns * cell.x, Math.ceil(tables.length / columns) * cell.y * ASPECT)
  let columns = 2
  for (let more = 3; more <= tables.length; more++) if (extent(more) < extent(columns)) columns = more
  const labels = new Set(tables.flatMap(({ label }) => label ?? []))
  const rows = tables.map((table, index): HallRow => {
    const label = table.label ?? nextTableNumber(labels)
    labels.add(label)
    const at = { x: WALL + ((index % columns) + 0.5) * cell.x, y: WALL + (Math.floor(index / columns) + 0.5) * cell.y }
    return {
      key: String(index),
      label,
      blocks: [table.chairs],
      ...(table.main && { main: true }),
      table: { shape: "round", ...at, ...(table.name && { name: table.name }) },
    }
  })
  const lines = Math.max(2, Math.ceil(tables.length / columns))
  return {
    name,
    sections: rows.length > 0 ? [tableSection("0", rows)] : [],
    floorPlan: { width: columns * cell.x + 2 * WALL, height: lines * cell.y + 2 * WALL, items: [] },
  }
}
