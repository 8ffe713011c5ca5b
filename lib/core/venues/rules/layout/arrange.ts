import type { HallLayout } from "../../schema/hall-parts"
import { hollowSquare, horseshoe, longTable } from "./around"
import type { Arrangement, LayoutRow } from "./arrangement"
import { placedTables } from "./placed-tables"
import { roundTables } from "./round"
import { bentRows, deskRows, photoRows, straightRows } from "./rows"

/** Computes the positions of all places of a section. hallLayout describes the meaning of a row in each layout. */
export function arrange(rows: readonly LayoutRow[], layout: HallLayout | undefined): Arrangement {
  switch (layout?.kind) {
    case undefined:
      return straightRows(rows, false)
    case "theatre":
      return layout.curve === undefined ? straightRows(rows, false) : bentRows(rows, layout.curve)
    case "classroom":
      return deskRows(rows, layout.perTable)
    case "photo":
      return photoRows(rows, layout.staggered ?? false)
    case "u":
      return horseshoe(rows)
    case "square":
      return hollowSquare(rows)
    case "long":
      return longTable(rows, layout.along ?? false)
    case "round":
      return rows.some((row) => row.table) ? placedTables(rows) : roundTables(rows, layout.columns)
  }
}
