import type { Shape } from "../../schema/dinner"
import { POINTS_PER_MM } from "../fit"
import type { Dinner } from "./dinner"
import { measureList, type TableList } from "./floor-names"

/** In ems: the space between lists, and the width beyond which a name takes two lines. */
const GUTTER = 1.4
const WIDEST = 11

/** Lists of guests in columns. Lengths are in millimetres from the panel's corner. */
export type Panel = {
  readonly width: number
  readonly height: number
  readonly points: number
  readonly lists: readonly (Pick<TableList, "table" | "rows"> & { readonly shape: Shape })[]
}

/** The panel of these tables with each possible number of columns. `markWidth` is in ems. */
export function panelsOf(tables: Dinner["tables"], points: number, markWidth: number): Panel[] {
  const em = points / POINTS_PER_MM
  const measured = tables.map((table) => ({ table, ...measureList(table, WIDEST, markWidth) }))
  const w = (Math.max(...measured.map(({ width }) => width)) + GUTTER) * em
  return tables.map((_, index) => {
    const columns = index + 1
    const lists: Panel["lists"][number][] = []
    let top = 0
    for (let first = 0; first < measured.length; first += columns) {
      const row = measured.slice(first, first + columns)
      const h = (Math.max(...row.map(({ height }) => height)) + GUTTER) * em
      for (const [at, { table, rows }] of row.entries())
        lists.push({ table, rows, shape: { x: (at + 0.5) * w, y: top + h / 2, w, h, turn: 0 } })
      top += h
    }
    return { width: columns * w, height: top, points, lists }
  })
}
