import type { FileNote } from "@/lib/kernel/file-note"
import { type Cell, cellName, isFormula, type Table } from "@/lib/kernel/sheets/sheet"
import { storable } from "@/lib/kernel/storable"

const storableCell = (cell: Cell): Cell => {
  if (typeof cell === "string") return storable(cell)
  return isFormula(cell) ? { ...cell, text: storable(cell.text) } : cell
}
const isSame = (first: Cell, other: Cell): boolean =>
  isFormula(first) && isFormula(other) ? first.text === other.text : first === other

/** The table without characters the database cannot hold, and a note that names the cells they stood in. */
export function storableTable(table: Table): Table {
  const places: string[] = []
  const rows = table.rows.map((cells, row) =>
    cells.map((cell, column) => {
      const kept = storableCell(cell)
      if (!isSame(cell, kept)) places.push(cellName(row, column))
      return kept
    }),
  )
  const sheet = storable(table.sheet)
  if (places.length === 0) return { ...table, sheet }
  const data = { sheet, count: places.length, places: { list: places.slice(0, 20) } }
  const notes: FileNote[] = [...(table.notes ?? []), { code: "unstorable_cells", data }]
  return { ...table, sheet, rows, notes, ...(table.lines ? { lines: table.lines.map(storable) } : {}) }
}
