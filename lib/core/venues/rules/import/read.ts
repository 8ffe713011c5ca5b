import type { FileNote } from "@/lib/kernel/file-note"
import { withoutHeading } from "@/lib/kernel/sheets/import-sheets"
import { columnsRead, readRows } from "@/lib/kernel/sheets/records"
import { type Cell, detectTable, isBlank, type Mapping, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { isLayout, tidy } from "./cells"
import { ROOM_FIELDS, TRAVEL_FIELDS } from "./fields"
import { LAYOUT_COLUMN, readRoomRows } from "./read-rooms"
import { bothWays, findMatrix, readMatrix, readTravelList } from "./read-travel"
import type { ReadSheet, RoomsFile } from "./types"

/** The columns chosen by the user, by the name of the sheet. */
export type MappingChoices = Readonly<Record<string, Mapping>>

/**
 * Reads venues, rooms and travel times from a file. Each sheet is a list of rooms, a matrix or a list of travel times,
 * or is ignored. Pure. Hidden sheets are skipped.
 */
export function readRoomsFile(tables: readonly Table[], choices: MappingChoices = {}): RoomsFile {
  const file: RoomsFile = { notes: [], sheets: [], rooms: [], travel: [], problems: [] }
  for (const table of tables) {
    if (table.hidden) {
      if (table.rows.length > 0) file.notes.push({ code: "hidden_sheets", data: { sheets: table.sheet } })
      continue
    }
    const sheet = understand(table, choices[table.sheet])
    file.sheets.push(sheet)
    if (sheet.kind !== "none") file.notes.push(...(table.notes ?? []))
    if (sheet.kind === "rooms" || sheet.kind === "travel-list") file.notes.push(...columnsLeft(table, sheet))
    if (sheet.kind === "rooms") {
      const { rooms, problems } = readRoomRows(
        table.sheet,
        readRows(table.rows, sheet.headerRow, sheet.mapping, ROOM_FIELDS),
      )
      file.rooms.push(...rooms)
      file.problems.push(...problems)
    } else if (sheet.kind !== "none") {
      const matrix = sheet.kind === "travel-matrix" ? findMatrix(table) : null
      const { travel, problems } = matrix
        ? readMatrix(table, matrix)
        : readTravelList(table.sheet, readRows(table.rows, sheet.headerRow, sheet.mapping, TRAVEL_FIELDS))
      file.travel.push(...travel)
      file.problems.push(...problems)
    }
  }
  return { ...file, travel: bothWays(file.travel) }
}

/** Names the columns of a list that are not read: by their headings, or by their letters where they have none. */
function columnsLeft({ rows }: Table, sheet: ReadSheet): FileNote[] {
  const fields = sheet.kind === "rooms" ? ROOM_FIELDS : TRAVEL_FIELDS
  const read = columnsRead(rows[sheet.headerRow] ?? [], sheet.mapping, fields)
  const isDivided = sheet.headerRow > 0 && dividedHeader(rows, sheet.headerRow - 1) === sheet.headerRow
  const upper = isDivided ? headersOf(rows[sheet.headerRow - 1] ?? []) : []
  const headings = new Map([...upper, ...sheet.headers].map(({ column, header }) => [column, header]))
  const headed = [...headings].filter(([column]) => !read.has(column)).map(([, header]) => header)
  const bare = withoutHeading(rows, sheet)
  return [
    ...(headed.length > 0 ? [{ code: "columns_left", data: { count: headed.length, columns: { list: headed } } }] : []),
    ...(bare.length > 0 ? [{ code: "no_heading", data: { sheet: sheet.sheet, columns: { list: bare } } }] : []),
  ]
}

function understand(table: Table, choice: Mapping | undefined): ReadSheet {
  const matrix = findMatrix(table)
  const none: ReadSheet = { sheet: table.sheet, kind: "none", headerRow: -1, mapping: {}, headers: [] }
  if (matrix) return { ...none, kind: "travel-matrix", headerRow: matrix.top }
  const rooms = detectTable(table.rows, ROOM_FIELDS)
  const travel = detectTable(table.rows, TRAVEL_FIELDS)
  const described = (kind: ReadSheet["kind"], headerRow: number, mapping: Mapping): ReadSheet => ({
    sheet: table.sheet,
    kind,
    headerRow,
    mapping: choice ?? mapping,
    headers: headersOf(table.rows[headerRow] ?? []),
  })
  if (["from", "to", "minutes"].every((key) => key in travel.mapping))
    return described("travel-list", travel.headerRow, travel.mapping)
  const divided = dividedHeader(table.rows, rooms.headerRow)
  const layouts = layoutColumns(table.rows[divided] ?? [])
  const looksLikeRooms = "capacity" in rooms.mapping || "venue" in rooms.mapping || Object.keys(layouts).length > 0
  if (("name" in rooms.mapping && looksLikeRooms) || (choice && rooms.headerRow >= 0))
    return described("rooms", divided, { ...withoutOthers(rooms.mapping, layouts), ...layouts })
  return none
}

/** The layout that a heading names: 剧院式, 课桌式（人）. */
const layoutIn = (cell: Cell | undefined): string =>
  tidy(cell)
    .replace(/\((?:人|人数|座|座位|位|容纳人数)\)$/, "")
    .trimEnd()

/** Hotels give each layout a column with its capacity: 剧院式, 课桌式, U型. */
const layoutColumns = (header: readonly Cell[]): Record<string, number> =>
  Object.fromEntries(
    header.flatMap((cell, column) => (isLayout(layoutIn(cell)) ? [[`${LAYOUT_COLUMN}${layoutIn(cell)}`, column]] : [])),
  )

/** The row under the header where it divides 容纳人数 into layouts; else the header. */
function dividedHeader(rows: Table["rows"], headerRow: number): number {
  const below = rows[headerRow + 1] ?? []
  const isHeader = below.every((cell) => isBlank(cell) || (typeof cell === "string" && !/\d/.test(cell)))
  const layouts = Object.keys(layoutColumns(below)).length
  return headerRow >= 0 && isHeader && layouts > 1 && Object.keys(layoutColumns(rows[headerRow] ?? [])).length === 0
    ? headerRow + 1
    : headerRow
}

/** The columns that are no layout. */
const withoutOthers = (mapping: Mapping, layouts: Mapping): Mapping =>
  Object.fromEntries(Object.entries(mapping).filter(([, column]) => !Object.values(layouts).includes(column)))

const headersOf = (row: readonly Cell[]): ReadSheet["headers"] =>
  row.flatMap((cell, column) => (isBlank(cell) ? [] : [{ column, header: textOf(cell).trim().slice(0, 60) }]))
