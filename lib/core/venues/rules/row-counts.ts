import type { HallGeometry } from "../schema"
import { atRoundTable } from "./seat-name"

/** Neighbouring rows or tables with the same number of seats. `first`, `last`: their labels. */
export type RowCount = {
  section: string
  at: "row" | "table"
  first: string
  last: string
  rows: number
  seats: number
}

/** How many seats the rows of a hall have, from the front to the back, to compare with the drawing it was made from. */
export function rowCounts({ seats }: HallGeometry): RowCount[] {
  const rows = new Map<string, { section: string; at: RowCount["at"]; label: string; seats: number }>()
  for (const seat of seats) {
    const { area, sectionName, rowIndex, rowLabel } = seat
    const at = atRoundTable(seat) ? "table" : "row"
    const row = rows.get(`${area}/${rowIndex}`) ?? { section: sectionName, at, label: rowLabel, seats: 0 }
    rows.set(`${area}/${rowIndex}`, { ...row, seats: row.seats + 1 })
  }
  const counts: RowCount[] = []
  for (const { section, at, label, seats: count } of rows.values()) {
    const last = counts.at(-1)
    if (last && last.section === section && last.seats === count)
      Object.assign(last, { last: label, rows: last.rows + 1 })
    else counts.push({ section, at, first: label, last: label, rows: 1, seats: count })
  }
  return counts
}
