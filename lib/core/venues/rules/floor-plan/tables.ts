import type { HallRow, HallSection } from "../../schema"
import type { PlacedTable, SeatMark } from "../../schema/hall-parts"
import { defaultHallNames } from "../default-names"
import { isThere, rowId, rowSlots, sectionId } from "../layout/slots"
import type { FloorDescription } from "./convert"
import { isTableSection } from "./draw"

type TableRow = HallRow & { table: PlacedTable }
type Marks = Readonly<Record<string, SeatMark>>

const isTableRow = (row: HallRow): row is TableRow => row.table !== undefined

/** Changes every table. Null removes it, with the marks of its seats, and a section goes with its last table. */
export function mapTables(
  description: FloorDescription,
  change: (row: TableRow, id: string, section: HallSection) => HallRow | null,
): FloorDescription {
  const sections = description.sections.map((section, index): HallSection => {
    if (!isTableSection(section)) return section
    const key = sectionId(section, index)
    const rows = section.rows.flatMap((row, at) => {
      const keyed = { ...row, key: rowId(row, at) }
      return isTableRow(keyed) ? (change(keyed, `${key}/${keyed.key}`, section) ?? []) : keyed
    })
    const keys = new Set(rows.map((row) => row.key))
    const marks = Object.entries(section.marks ?? {}).filter(([local]) => keys.has(local.split("/")[0]))
    return { ...section, key, rows, marks: Object.fromEntries(marks) }
  })
  return { ...description, sections: sections.filter(({ rows }) => rows.length > 0) }
}

export const changeTable = (
  description: FloorDescription,
  id: string,
  change: (row: TableRow) => HallRow | null,
): FloorDescription => mapTables(description, (row, own) => (own === id ? change(row) : row))

/** Changes the marks of the section that a seat or a table belongs to. `local` is its id without the section. */
function changeMarks(
  description: FloorDescription,
  id: string,
  change: (marks: Marks, local: string) => Marks,
): FloorDescription {
  const sections = description.sections.map((section, index) => {
    const prefix = `${sectionId(section, index)}/`
    return id.startsWith(prefix) ? { ...section, marks: change(section.marks ?? {}, id.slice(prefix.length)) } : section
  })
  return { ...description, sections }
}

export const markSeat = (description: FloorDescription, seatId: string, mark: SeatMark): FloorDescription =>
  changeMarks(description, seatId, (marks, local) => ({ ...marks, [local]: { ...marks[local], ...mark } }))

/** Numbers a table's chairs from 1 again, so that a new one cannot repeat a label. */
const withPlainLabels = (description: FloorDescription, tableId: string): FloorDescription =>
  changeMarks(description, tableId, (marks, table) =>
    Object.fromEntries(
      Object.entries(marks).map(([local, { label, ...mark }]) => [
        local,
        label === undefined || local.startsWith(`${table}/`) ? mark : { ...mark, label },
      ]),
    ),
  )

/** Adds a chair after the last one, so that no other gets a new number. A full table takes a removed chair back. */
export function addChair(description: FloorDescription, tableId: string, most: number): FloorDescription {
  let restored: string | undefined
  const grown = mapTables(description, (row, id, { marks }) => {
    if (id !== tableId) return row
    const slots = rowSlots(row, 0, row.blocks, marks)
    const last = slots.findLastIndex(isThere)
    restored = (slots[last + 1] ?? (slots.length >= most ? slots.findLast((slot) => !isThere(slot)) : undefined))?.local
    if (restored) return row
    const places = row.places && [...row.places, Math.max(-1, ...row.places) + 1]
    return { ...row, blocks: [row.blocks.reduce((sum, count) => sum + count, 1)], ...(places && { places }) }
  })
  const seatId = restored && `${tableId.split("/")[0]}/${restored}`
  return withPlainLabels(seatId ? markSeat(grown, seatId, { removed: false }) : grown, tableId)
}

const tableRows = ({ sections }: FloorDescription): TableRow[] =>
  sections.flatMap(({ rows }) => rows.filter(isTableRow))

/** The lowest number that no table has. */
export function nextTableNumber(labels: Iterable<string>): string {
  const used = new Set(labels)
  let number = 1
  while (used.has(String(number))) number++
  return String(number)
}

export const tableSection = (key: string, rows: HallRow[]): HallSection => ({
  key,
  name: defaultHallNames().tables,
  rows,
  layout: { kind: "round", columns: 1 },
  numbering: { scheme: "left-to-right" },
})

/** Adds a table with the next number to the first section of tables. */
export function addTable(
  description: FloorDescription,
  key: string,
  chairs: number,
  table: PlacedTable,
): FloorDescription {
  const row = { key, label: nextTableNumber(tableRows(description).map(({ label }) => label)), blocks: [chairs], table }
  const home = description.sections.find(isTableSection)
  const sections = home
    ? description.sections.map((section) => (section === home ? { ...home, rows: [...home.rows, row] } : section))
    : [...description.sections, tableSection(key, [row])]
  return { ...description, sections }
}

/** Gives a table a number. A table of its section that has it gets the old one. */
export function numberTable(
  description: FloorDescription,
  tableId: string,
  label: string,
  old: string,
): FloorDescription {
  const [section] = tableId.split("/")
  return mapTables(description, (row, id) => {
    if (id === tableId) return { ...row, label }
    return row.label === label && id.startsWith(`${section}/`) ? { ...row, label: old } : row
  })
}

/** Tables whose centres are less than this apart from front to back stand in one line. */
const LINE = 3

/** Numbers all tables: the top table first, then line by line from the front, each from the left. */
export function renumberTables(description: FloorDescription): FloorDescription {
  const tables: { id: string; row: TableRow; line: number }[] = []
  mapTables(description, (row, id) => {
    tables.push({ id, row, line: 0 })
    return row
  })
  let line = Number.NEGATIVE_INFINITY
  for (const table of tables.sort((a, b) => a.row.table.y - b.row.table.y)) {
    if (table.row.table.y - line >= LINE) line = table.row.table.y
    table.line = table.row.main ? -1 : line
  }
  const order = tables.sort((a, b) => a.line - b.line || a.row.table.x - b.row.table.x).map(({ id }) => id)
  return mapTables(description, (row, id) => ({ ...row, label: String(order.indexOf(id) + 1) }))
}
