import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { List, Reshaped } from "@/lib/core/imports/schema/list"
import { isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { daysInText } from "@/lib/kernel/when/plain"
import type { SheetContext } from "./by-values"
import { SCHEDULE_COLUMNS } from "./fields"
import { chosenGrid, findGrid, type Grid } from "./grid/layout"
import { readGrid } from "./grid/records"
import { namesSpeakers } from "./grid/shape"
import { numberedLines } from "./row-parts"
import type { SheetRecord } from "./schema"
import { tellColumns } from "./tell-columns"
import { readTextLines } from "./text-lines"

/** Rows of a list, or cells of a grid. More are no plan of an event, and no preview that anybody could read. */
export const MOST_ROWS = 10_000

/** The records in the fields that any of them has. A line of text without a field is a note. */
function reshaped(records: readonly SheetRecord[]): Pick<Reshaped, "fields" | "rows"> {
  const fields = Object.keys(SCHEDULE_COLUMNS).filter(
    (field) => field === "title" || records.some(({ cells }) => !isBlank(cells[field])),
  )
  const rows = records.map(({ row, cell, cells, alone }) =>
    alone !== undefined && Object.values(cells).every(isBlank)
      ? { row, cell, cells: fields.map((field) => (field === "title" ? alone : null)), isNote: true as const }
      : { row, cell, cells: fields.map((field) => cells[field] ?? null) },
  )
  return { fields, rows }
}

/** A sheet whose cells are meetings, with days, times, rooms or people at its edges. */
function asGrid(table: Table, grid: Grid, context: SheetContext, readsSpeakers = true): Reshaped {
  const names = new Set<string>()
  const isSpeaker = (text: string): boolean => readsSpeakers && namesSpeakers(text) && Boolean(names.add(text))
  const { records, notes } = readGrid(table, grid, context, isSpeaker)
  const above = table.rows.slice(0, grid.head).flatMap((row) => row.filter((cell) => !isBlank(cell)).map(textOf))
  // The first weekday is that of the first day in the title: together they tell the year.
  const [day] = above.flatMap(daysInText)
  const before = grid.left.map(({ column }) => textOf(table.rows[grid.body]?.[column]).trim())
  const labels = [...grid.columns.values()].map((label) => label.day ?? "")
  const weekday = [...labels, ...before].find((text) => text !== "") ?? ""
  const titles = day && /^(?:星期|周)\S$/.test(weekday) ? [...above, `${day.split(/[-至到]/)[0]}（${weekday}）`] : above
  const read: Reshaped = {
    ...reshaped(records),
    titles,
    notes,
    isSure: true,
    grid: grid.isGuessed ? "guessed" : "sure",
  }
  if (names.size === 0) return read
  const data = { names: { list: [...names].slice(0, 3) } }
  const doubt = {
    key: "grid_speakers",
    code: "grid_speakers",
    data,
    options: plainOptions("yes", "no"),
    assumed: "yes",
    lasting: [],
  }
  return {
    ...read,
    choice: { doubt, reshape: (answer) => (answer === "yes" ? read : asGrid(table, grid, context, false)) },
  }
}

/** A sheet that is read line by line. It needs a meeting with a clock time. */
function asText(table: Table, { when, isRoom }: SheetContext): Reshaped | null {
  const { records, titles } = readTextLines(numberedLines(table, when), when, isRoom)
  const titled = records.filter(({ cells }) => cells.title)
  if (!titled.some(({ cells }) => (when(cells.time, "clock")?.spans.length ?? 0) > 0)) return null
  const notes = [{ code: "read_by_content", data: { sheet: table.sheet, count: titled.length } }]
  return { ...reshaped(records), titles, notes, isSure: false }
}

/** A row may only look like headings: 会议时间：9:00，会议地点：礼堂, or a meeting in a 会议室. */
const isHeadings = ({ rows, lines }: Table, row: number): boolean =>
  !rows[row]?.some((cell) => /\d[:：]\d\d/u.test(textOf(cell))) && !/[:：]./u.test(lines?.[row] ?? "")

/** Whether a row has a word above every column of a table, be it known or not. */
function headsAllColumns({ rows }: Table, row: number): boolean {
  const [words = [], ...below] = rows
    .slice(row, row + 10)
    .map((cells) => cells.filter((cell) => !isBlank(cell)).map(textOf))
  return (
    new Set(words).size >= 3 &&
    words.every((word) => word.length <= 30 && !/^\d|\d[月日点时]/u.test(word)) &&
    Math.max(...below.map(({ length }) => length)) === words.length
  )
}

/** A schedule: a list, a grid, or lines of text. */
export const SCHEDULE: List<SheetContext, typeof SCHEDULE_COLUMNS> = {
  name: "schedule",
  words: "schedule.importing.fields",
  action: "meetings.import",
  columns: SCHEDULE_COLUMNS,
  main: "title",
  most: MOST_ROWS,
  repeats: true,
  readsAllLines: true,
  tell: tellColumns,
  mayBeGrid: (table, context) => chosenGrid(table, context) !== null,
  reshape(table, { first, known, hasMain }, context, shape) {
    const grid =
      shape === "list" ? null : (findGrid(table, context) ?? (shape === "grid" ? chosenGrid(table, context) : null))
    if (grid) return asGrid(table, grid, context)
    const isList = (known >= (hasMain ? 2 : 3) || headsAllColumns(table, first)) && isHeadings(table, first)
    return isList || shape === "list" ? null : asText(table, context)
  },
}
