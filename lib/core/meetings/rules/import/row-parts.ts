import { NUMBERED } from "@/lib/kernel/official/typed-list"
import { type Cell, isBlank, linesOf, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import type { ScheduleField } from "./fields"
import { cellsOf, meetingsIn } from "./grid/cell-text"
import { cutAtLabels, labelOf } from "./labelled"
import type { SheetRecord } from "./schema"

/** `uneven`: a field whose lines cannot be paired with those of the others. */
export type MeetingRecord = SheetRecord & { uneven?: ScheduleField }

/** More lines in a cell are a text. */
const MOST_LINES = 50
/** With another number of lines than there are meetings, nobody can tell which is whose. A note then holds for all. */
const PAIRED: readonly ScheduleField[] = [
  "title",
  "time",
  "from",
  "to",
  "room",
  "scope",
  "chair",
  "speaker",
  "moderator",
]

const linesIn = (cell: Cell | undefined): string[] =>
  typeof cell === "string" ? cell.split(/[\r\n]+/).flatMap((line) => line.trim() || []) : []

/** How many meetings stand one below the other in a row: as many as it has clock times, or titles with a room each. */
function meetingCount({ time, from, title, room }: SheetRecord["cells"], read: WhenReader): number {
  const clocks = linesIn(time ?? from)
  const titles = linesIn(title).length
  const rooms = linesIn(room).length
  const timed = clocks.length > 1 && clocks.every((line) => (read(line, "clock")?.spans.length ?? 0) > 0)
  if (timed) return titles > 1 || rooms === clocks.length ? clocks.length : 1
  return titles === rooms && titles > 1 && linesIn(room).every((line) => !/^[(（]/u.test(line)) ? titles : 1
}

function lineByLine(record: SheetRecord, count: number, read: WhenReader): MeetingRecord[] {
  const lines = Object.entries(record.cells).map(([field, cell]) => [field, linesIn(cell)] as const)
  // 上午 above 9:00, or a date above its weekday, is one time on two lines.
  const isOneTime = (field: string, own: readonly string[]): boolean =>
    field === "day"
      ? own.some((line) => (read(line, "day")?.days.length ?? 0) === 0)
      : field === "time" && own.some((line) => (read(line, "clock")?.spans.length ?? 0) === 0)
  const several = lines.filter(([field, own]) => own.length > 1 && !isOneTime(field, own))
  const uneven = PAIRED.find((paired) => several.some(([field, own]) => field === paired && own.length !== count))
  if (uneven) return [{ ...record, uneven }]
  const paired = several.filter(([, own]) => own.length === count)
  return Array.from({ length: count }, (_, part) => ({
    ...record,
    ...(part > 0 ? { part } : {}),
    cells: { ...record.cells, ...Object.fromEntries(paired.map(([field, own]) => [field, own[part] ?? null])) },
  }))
}

/** A title that names its own time with a label, in a row without one. What the row's other cells say stays. */
function byLabels(record: SheetRecord, read: WhenReader): MeetingRecord[] {
  const { cells } = record
  if (!isBlank(cells.time ?? cells.from)) return [record]
  const labelled = linesIn(cells.title)
    .flatMap(cutAtLabels)
    .some((line) => labelOf(line)?.part === "time")
  if (!labelled) return [record]
  return meetingsIn(textOf(cells.title), read, () => false).map((meeting, part) => {
    const own = Object.entries(cellsOf(meeting)).filter(([field]) => field === "title" || isBlank(cells[field]))
    const { alone: _, ...place } = record
    return { ...place, ...(part > 0 ? { part } : {}), cells: { ...cells, ...Object.fromEntries(own) } }
  })
}

/** Numbered lines below a title are its agenda, and go before its note. */
function withoutAgenda(record: SheetRecord): SheetRecord {
  const lines = linesIn(record.cells.title)
  const first = lines.findIndex((line) => NUMBERED.test(line))
  if (first < 1) return record
  const note = [...lines.slice(first), ...linesIn(textOf(record.cells.note))].join("\n")
  return { ...record, cells: { ...record.cells, title: lines.slice(0, first).join("\n"), note } }
}

/** The rows of a sheet without headings as lines of text. A row with several times in one cell gives a line for each. */
export function numberedLines(table: Table, read: WhenReader): { row: number; text: string }[] {
  return linesOf(table).flatMap((text, at) => {
    const cells = (table.rows[at] ?? []).map((cell) => linesIn(textOf(cell)))
    const times = cells.find((lines) => lines.length > 1 && lines.every((line) => read(line, "clock")?.spans.length))
    if (!times || cells.some(({ length }) => length > 1 && length !== times.length)) return { row: at + 1, text }
    return times.map((_, part) => ({ row: at + 1, text: cells.map((lines) => lines[part] ?? lines[0]).join("\t") }))
  })
}

/** A record for each meeting of a row. Line n of one cell goes with line n of the others; a cell of one line holds for all. */
export function meetingsOfRow(record: SheetRecord, read: WhenReader): MeetingRecord[] {
  const count = meetingCount(record.cells, read)
  return count > 1 && count <= MOST_LINES ? lineByLine(record, count, read) : byLabels(record, read).map(withoutAgenda)
}
