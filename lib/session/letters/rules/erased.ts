import type { Erased } from "@/lib/kernel/tables/erased"
import { paperFormat } from "../schema/paper"

/**
 * A signed letter whose annexes keep of the person's line the number, group and seat. A line without an id is known by the name
 * and, among namesakes, by unit and post. What cannot be read is returned as it is.
 */
export function paperWithout(stored: unknown, who: Erased): unknown {
  const paper = paperFormat.read(stored)
  if (!paper.ok) return stored
  const tables = paper.value.tables.map((table) => {
    const columnOf = (header: string): number => table.columns.findIndex((column) => column.header === header)
    const name = columnOf("姓名")
    const post = columnOf("单位及职务")
    const isOwn = (row: readonly string[], at: number): boolean =>
      table.people
        ? who.ids.has(table.people[at] ?? "")
        : row[name] === who.name && (!who.shared || row[post] === who.unitAndPost)
    const emptied = (cell: string, column: number) => (column === name ? who.pseudonym : column === post ? "" : cell)
    return { ...table, rows: table.rows.map((row, at) => (isOwn(row, at) ? row.map(emptied) : row)) }
  })
  return { ...paper.value, tables }
}
