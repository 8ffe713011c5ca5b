import type { FileNote } from "@/lib/kernel/file-note"
import type { SheetChoice, SheetInfo } from "@/lib/kernel/sheets/import"
import { foundSheets, notesOfSheets } from "@/lib/kernel/sheets/import-sheets"
import { readRows, type SheetRecord } from "@/lib/kernel/sheets/records"
import { isBlank, linesOf, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { type WhenReader, whenReader } from "@/lib/kernel/sheets/time-cells"
import { daysInText } from "@/lib/kernel/when/plain"
import { SCHEDULE_FIELDS } from "./fields"
import { findRoom } from "./find-room"
import { findGrid } from "./grid/layout"
import { readGrid } from "./grid/records"
import type { ScheduleContext } from "./read-row"
import { readSchedule, type ScheduleSheet } from "./read-schedule"
import { meetingsOfRow } from "./row-parts"
import type { ScheduleRead } from "./schema"
import { readTextLines } from "./text-lines"
import { withTimeColumns } from "./time-columns"

const KIND = "schedule"
/** A sheet whose cells are meetings, with days, times, rooms or people at its edges. It has no columns to map. */
const GRID = "grid"

/** False for a row that only looks like a header: 会议日程, 会议时间：9:00，会议地点：礼堂, or a meeting in a 会议室. */
function hasColumns(table: Table | undefined, { kind, headerRow, mapping }: SheetInfo): boolean {
  const hasClock = table?.rows[headerRow]?.some((cell) => /\d[:：]\d\d/u.test(textOf(cell)))
  return (
    kind === GRID || (Object.keys(mapping).length > 1 && !hasClock && !/[:：]./u.test(table?.lines?.[headerRow] ?? ""))
  )
}

/** A sheet without a header is read line by line. `rowCount`: its meetings with a clock time. */
function asText(table: Table, sheet: SheetInfo, read: WhenReader): SheetInfo {
  const { records } = readTextLines(linesOf(table), read, () => false)
  const timed = records.filter(({ cells }) => cells.title && (read(cells.time, "clock")?.spans.length ?? 0) > 0)
  return { ...sheet, include: true, kind: KIND, headerRow: -1, mapping: {}, unmapped: [], rowCount: timed.length }
}

function asList(table: Table, sheet: SheetInfo, choice: SheetChoice | undefined, read: WhenReader): SheetInfo {
  if (choice?.include && choice.headerRow < 0) return asText(table, sheet, read)
  const chosen = choice !== undefined && Object.keys(choice.mapping).length > 0
  const mapping = chosen ? sheet.mapping : withTimeColumns(table, sheet.headerRow, sheet.mapping, read)
  const unmapped = sheet.unmapped.filter(({ column }) => !Object.values(mapping).includes(column))
  return { ...sheet, kind: KIND, mapping, unmapped }
}

/**
 * The sheets of a file with the detected columns, or with the user's choices. Hidden sheets and sheets without a title
 * column are deselected at first. A header row chosen without columns is mapped by its headings. Where no sheet is a
 * list or a grid, those with meetings written as text are read.
 */
export function scheduleSheets(tables: readonly Table[], choices: readonly SheetChoice[] | null): SheetInfo[] {
  const read = whenReader()
  const found = foundSheets(tables, choices, SCHEDULE_FIELDS, ["title"], () => KIND)
  const sheets = found.map((sheet): SheetInfo => {
    const table = tables[sheet.index]
    const choice = choices?.find(({ index }) => index === sheet.index)
    const grid = table && (!choice || choice.kind === GRID) ? findGrid(table, read) : null
    if (table && (!grid || (choice && choice.headerRow !== grid.head))) return asList(table, sheet, choice, read)
    if (!grid || !table) return sheet
    const rowCount = table.rows.slice(grid.body).filter((row) => row.some((cell) => !isBlank(cell))).length
    const include = choice?.include ?? (choices === null && !sheet.hidden)
    return { ...sheet, include, kind: GRID, headerRow: grid.head, mapping: {}, unmapped: [], rowCount }
  })
  if (choices !== null || sheets.some((sheet) => sheet.include && hasColumns(tables[sheet.index], sheet))) return sheets
  return sheets.map((sheet) => {
    const table = tables[sheet.index]
    const text =
      table && !sheet.hidden && (Object.keys(sheet.mapping).length < 3 || !hasColumns(table, sheet))
        ? asText(table, sheet, read)
        : null
    return text && text.rowCount > 0 ? text : sheet
  })
}

const titlesAbove = (rows: Table["rows"], headerRow: number): string[] =>
  rows.slice(0, headerRow).flatMap((row) => row.flatMap((cell) => (isBlank(cell) ? [] : [textOf(cell)])))

const fieldsIn = (records: readonly SheetRecord[]): Set<string> =>
  new Set(records.flatMap(({ cells }) => Object.keys(cells).filter((key) => !isBlank(cells[key]))))

/** The cells of a grid as the rows of a list. */
function gridSheet(
  table: Table,
  isRoom: (text: string) => boolean,
): Omit<ScheduleSheet, "index"> & { notes: FileNote[] } {
  const read = whenReader()
  const grid = findGrid(table, read)
  const { records, notes } = grid ? readGrid(table, grid, read, isRoom) : { records: [], notes: [] }
  const fields = fieldsIn(records)
  const above = titlesAbove(table.rows, grid?.head ?? 0)
  // The first weekday is that of the first day in the title: together they tell the year.
  const [day] = above.flatMap(daysInText)
  const before = grid?.left.map(({ column }) => textOf(table.rows[grid.body]?.[column]).trim()) ?? []
  const labels = [...(grid?.columns.values() ?? [])].map((label) => label.day ?? "")
  const weekday = [...labels, ...before].find((text) => text !== "") ?? ""
  const titles = day && /^(?:星期|周)\S$/.test(weekday) ? [...above, `${day.split(/[-至到]/)[0]}（${weekday}）`] : above
  return { name: table.sheet, records, fields, titles, notes, grid: true }
}

/** The rows of the selected sheets, before anything in them is read. */
export function includedSheets(
  tables: readonly Table[],
  sheets: readonly SheetInfo[],
  { rooms }: Pick<ScheduleContext, "rooms">,
): { included: ScheduleSheet[]; gridNotes: FileNote[] } {
  const when = whenReader()
  const isRoom = (text: string): boolean => rooms !== null && findRoom(text, rooms).roomId !== null
  const gridNotes: FileNote[] = []
  const included = sheets.flatMap(({ index, include, headerRow, mapping, kind }): ScheduleSheet[] => {
    const table = tables[index]
    if (!include || !table) return []
    if (headerRow < 0) {
      const { records, titles } = readTextLines(linesOf(table), when, isRoom)
      const count = records.filter(({ cells }) => cells.title).length
      gridNotes.push({ code: "read_by_content", data: { sheet: table.sheet, count } })
      return [{ index, name: table.sheet, records, fields: fieldsIn(records), titles }]
    }
    if (kind === GRID) {
      const { notes, ...sheet } = gridSheet(table, isRoom)
      gridNotes.push(...notes)
      return [{ ...sheet, index }]
    }
    const records = readRows(table.rows, headerRow, mapping, SCHEDULE_FIELDS, true).flatMap((row) =>
      meetingsOfRow(row, when),
    )
    const titles = titlesAbove(table.rows, headerRow)
    return [
      { index, name: table.sheet, records, fields: new Set([...Object.keys(mapping), ...fieldsIn(records)]), titles },
    ]
  })
  return { included, gridNotes }
}

/**
 * Reads the selected sheets into meetings and problems. The notes say what was assumed about the file, and which sheets were
 * not read.
 */
export function readScheduleTables(
  tables: readonly Table[],
  sheets: readonly SheetInfo[],
  context: ScheduleContext,
): ScheduleRead {
  const { included, gridNotes } = includedSheets(tables, sheets, context)
  const read = readSchedule(included, context)
  const recordsOf = (index: number) => included.find((sheet) => sheet.index === index)?.records ?? []
  return { ...read, notes: [...notesOfSheets(tables, sheets, recordsOf), ...gridNotes, ...read.notes] }
}
