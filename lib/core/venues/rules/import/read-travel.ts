import type { Reshaped } from "@/lib/core/imports/schema/list"
import { isDitto, isRemark } from "@/lib/kernel/sheets/records"
import { type Cell, cellName, isBlank, normaliseHeader, type Table } from "@/lib/kernel/sheets/sheet"
import { tidy } from "./cells"

const FIELDS = ["from", "to", "minutes"]
const HEADINGS = [
  /^(?:出发(?:地点?|场馆)?|起点?|从|from)$/u,
  /^(?:到达(?:地点?|场馆)?|目的地|终点|到|止|to)$/u,
  /^(?:分钟数?|(?:单程)?(?:路程|车程|路上|所需|行车|步行)?(?:时间|用时|分钟)|路程|车程|minutes)$/u,
]
const HEADER_ROWS = 15

/** A bare number is in the unit that its heading names. */
function inUnitOf(heading: string, cell: Cell): Cell {
  const unit = /小时|公里|千米|km/iu.exec(heading)?.[0]
  return unit && /^[\d.]+$/.test(tidy(cell)) ? `${tidy(cell)}${unit}` : cell
}

/** Names along the top, of which at least two also stand in the first column below, with minutes in between. */
function matrixAt({ rows, sheet }: Table, top: number): Reshaped | null {
  const names = (rows[top] ?? []).map((cell, column) => (column > 0 && typeof cell === "string" ? tidy(cell) : ""))
  const known = new Set(names.filter((name) => name !== ""))
  if (known.size < 2) return null
  const sides = new Set(rows.slice(top + 1).flatMap(([first]) => (known.has(tidy(first)) ? tidy(first) : [])))
  if (sides.size < 2) return null
  const title = [sheet, ...rows.slice(0, top + 1).map(([first]) => tidy(first))].join(" ")
  const ways = rows.flatMap((cells, at) => {
    const from = at > top ? tidy(cells[0]) : ""
    return names.flatMap((to, column) =>
      from === "" || to === "" || from === to || isBlank(cells[column])
        ? []
        : { row: at + 1, cell: cellName(at, column), cells: [from, to, inUnitOf(title, cells[column] ?? null)] },
    )
  })
  return { fields: FIELDS, rows: ways, isSure: true }
}

/** One direction in each row. */
function listAt({ rows, struck = [] }: Table, top: number): Reshaped | null {
  const headings = (rows[top] ?? []).map(tidy)
  const plain = headings.map(normaliseHeader)
  const columns = HEADINGS.map((pattern) => plain.findIndex((heading) => pattern.test(heading)))
  if (columns.includes(-1)) return null
  const struckRows = new Set(struck.flatMap(({ row, column }) => (column === columns[0] ? row : [])))
  let above: Cell[] = []
  const ways = rows.flatMap((written, at) => {
    const first = written.find((cell) => !isBlank(cell))
    if (at <= top || first === undefined) return []
    const cells = columns.map((column, field) => {
      const cell = written[column] ?? null
      return isDitto(cell) ? (above[field] ?? cell) : inUnitOf(headings[column] ?? "", cell)
    })
    above = cells
    return { row: at + 1, cells, ...((isRemark(tidy(first)) || struckRows.has(at)) && { isNote: true as const }) }
  })
  const list = headings.filter((heading, column) => !columns.includes(column) && heading !== "" && heading !== "序号")
  const notes = list.length > 0 ? [{ code: "columns_unread", data: { columns: { list } } }] : []
  return { fields: FIELDS, rows: ways, isSure: true, notes }
}

/** The travel times of a sheet that is a matrix or a list of them. Null for any other sheet. */
export function travelRows(table: Table): Reshaped | null {
  for (let top = 0; top < Math.min(table.rows.length, HEADER_ROWS); top++) {
    const found = listAt(table, top) ?? matrixAt(table, top)
    if (found) return found
  }
  return null
}
