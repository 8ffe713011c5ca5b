import type { PlacedTable } from "../../schema/hall-parts"
import { turnedAbout } from "../floor-plan/turn"
import type { Arrangement, LayoutRow, Spot } from "./arrangement"
import { aroundTable, chairs, EDGE, radiusOf } from "./round"
import { isThere } from "./slots"

/** The distance between the chairs of a long table. */
const PITCH = 1.5
const DEPTH = 1.8
const UNPLACED: PlacedTable = { shape: "round", x: 4, y: 4 }

const farChairs = (shape: PlacedTable["shape"], count: number): number =>
  shape === "oneSided" ? count : Math.ceil(count / 2)

/** The size of a table with so many chairs, without them. */
export function tableSize(shape: PlacedTable["shape"], count: number): { width: number; height: number } {
  if (shape !== "round") return { width: Math.max(2, farChairs(shape, count)) * PITCH, height: DEPTH }
  const diameter = 2 * (radiusOf(count) - EDGE)
  return { width: diameter, height: diameter }
}

/** Chairs go clockwise: along the far side from the left, and back along the near side. */
function alongTable(row: LayoutRow, count: number, { shape, x, y }: PlacedTable): Spot[] {
  const far = farChairs(shape, count)
  let place = 0
  return row.slots.map((slot): Spot => {
    if (slot.free) return { x: slot.x, y: 0, table: row.id }
    const isFar = place < far
    const column = isFar ? place : 2 * far - 1 - place
    if (isThere(slot)) place++
    const away = DEPTH / 2 + EDGE
    const spot = { x: x + (column - (far - 1) / 2) * PITCH, table: row.id }
    return isFar ? { ...spot, y: y - away, angle: 180 } : { ...spot, y: y + away }
  })
}

/** The tables of a floor plan, each where it was put. */
export function placedTables(rows: readonly LayoutRow[]): Arrangement {
  const tables: Arrangement["tables"] = []
  const spots = rows.map((row) => {
    const table = row.table ?? UNPLACED
    const { shape, ...place } = table
    const count = chairs(row).length
    const { id, label, main } = row
    tables.push({ id, label, main, shape: shape === "round" ? shape : "long", ...place, ...tableSize(shape, count) })
    const upright =
      shape === "round" ? aroundTable(row, count, { ...table, radius: radiusOf(count) }) : alongTable(row, count, table)
    return upright.map((spot) => turnedAbout(table, spot))
  })
  return { spots, rowMarks: [], tables, height: 0, open: true }
}
