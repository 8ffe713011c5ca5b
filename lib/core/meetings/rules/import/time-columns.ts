import { isBlank, type Mapping, normaliseHeader, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"

const ROWS_LOOKED_AT = 60

type Holds = "clock" | "day" | "period" | null

/** What most cells of a column are. */
function holdsOf(rows: Table["rows"], column: number, read: WhenReader): Holds {
  const cells = rows.map((row) => row[column]).filter((cell) => !isBlank(cell))
  const kinds = cells.map((cell): Holds => {
    const written = read(cell, "clock") ?? read(cell, "day")
    if (!written) return null
    return written.spans.length > 0 ? "clock" : written.days.length > 0 ? "day" : written.half ? "period" : null
  })
  return (
    kinds.find((kind) => kind !== null && kinds.filter((other) => other === kind).length * 2 > cells.length) ?? null
  )
}

/**
 * The mapping of a list in which one heading 时间 or 日期 stands above several columns: the day, 上午, the clock. Each of them is
 * told by its cells. Any other mapping is returned as it is.
 */
export function withTimeColumns({ rows }: Table, headerRow: number, mapping: Mapping, read: WhenReader): Mapping {
  const header = (rows[headerRow] ?? []).map((cell) => normaliseHeader(textOf(cell)))
  const first = mapping.time ?? mapping.day
  const below = rows.slice(headerRow + 1, headerRow + 1 + ROWS_LOOKED_AT)
  if (first === undefined || "from" in mapping || holdsOf(below, first, read) === "clock") return mapping
  const spanned = [first]
  const isUnder = (column: number): boolean => [undefined, "", header[first]].includes(header[column])
  while (spanned.length < 5 && isUnder(first + spanned.length)) spanned.push(first + spanned.length)
  const holding = (kind: Holds): number[] => spanned.filter((column) => holdsOf(below, column, read) === kind)
  const [time, to] = holding("clock")
  if (time === undefined) return mapping
  const others = Object.entries(mapping).filter(([field, column]) => field === "weekday" || !spanned.includes(column))
  const columns = Object.entries({ day: holding("day")[0], period: holding("period")[0], time, to })
  const found = columns.filter((entry): entry is [string, number] => entry[1] !== undefined)
  return Object.fromEntries([...found, ...others])
}
