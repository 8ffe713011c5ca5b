import { remarkOf } from "@/lib/core/imports/rules/headings"
import { isWanted } from "@/lib/core/imports/rules/row"
import type { Section } from "@/lib/core/imports/rules/sections"
import { KEEP, OMIT } from "@/lib/core/imports/schema/preview"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import { type Cell, isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { roomsIn } from "../places"
import type { ScheduleField, ScheduleRow } from "./fields"
import { joinSlots } from "./one-slot"
import type { ScheduleSheet } from "./read-schedule"
import { meetingsOfRow } from "./row-parts"
import type { Place, SheetRecord } from "./schema"
import { findUnheadedRooms } from "./unheaded-rooms"

/** The sheets of a schedule, and the row from which each of their records comes. */
export type ScheduleSheets = {
  readonly sheets: readonly ScheduleSheet[]
  rowAt(place: Place): ScheduleRow | undefined
}

const PART_OF_DAY = /^(?:[上中下]午|晚上)$/u
/** Sessionize gives no unit. */
const IN_MINUTES = /^scheduled duration$/i
/** Indico writes an ISO time with a space for its T. Behind a minus there may be an end instead of an offset. */
const SPACED_ISO = /^(\d{4}-\d\d-\d\d) (?=\d\d:\d\d:\d\d\+\d\d:\d\d$)/
const keyOf = ({ sheet, row, block = 0, part = 0 }: Place): string => `${sheet}:${row}:${block}:${part}`
const isReshaped = ({ source }: ScheduleRow): boolean => source.columns[0]?.isFixed === true

/** Bare numbers in a column of lengths are minutes if one of them is too large for hours. */
const countsMinutes = oncePer(({ section, columns }: ScheduleRow["source"]): boolean => {
  const at = columns.findIndex(({ use }) => use === "length")
  return section.lines.some(({ kind, cells }) => kind === "entry" && Number(textOf(cells[at])) >= 15)
})

function recordOf(row: ScheduleRow): SheetRecord {
  const { line, source } = row
  const { sheet: _, block, ...place } = line.place
  const cells: Record<string, Cell> = { ...row.values }
  for (const { use } of source.columns)
    if (use !== null && use !== KEEP && use !== OMIT) cells[use] = row.values[use as ScheduleField] ?? null
  for (const field of ["day", "from", "to"]) {
    const cell = cells[field]
    if (typeof cell === "string") cells[field] = cell.replace(SPACED_ISO, "$1T")
  }
  // The only column of places is the room.
  if (!("room" in cells) && !isBlank(cells.venue)) Object.assign(cells, { room: cells.venue, venue: null })
  const length = source.section.columns[source.columns.findIndex(({ use }) => use === "length")]
  if (length && /^[\d.]+$/.test(textOf(cells.length)))
    cells.length =
      textOf(cells.length) + (remarkOf(length) || (IN_MINUTES.test(length.lower) || countsMinutes(source) ? "min" : ""))
  const filled = line.cells.filter((cell) => !isBlank(cell))
  const alone = filled.length === 1 && !place.cell && !isWanted(row) ? textOf(filled[0]).trim() : undefined
  const { group } = source.section
  if (PART_OF_DAY.test(group) && isBlank(cells.period)) cells.period = group
  const isNote = line.kind === "total" || line.kind === "note"
  const isRoomLine = line.kind === "group" && !isWanted(row) && row.values.room === line.group
  const looks =
    row.status === "skipped" || isRoomLine ? "leftOut" : isNote ? "note" : isWanted(row) ? "meeting" : undefined
  // The meetings of one line of text follow each other, as rows do.
  const further = isReshaped(row) && !place.cell ? { part: block } : { block }
  return { ...place, ...(block > 0 && further), cells, alone: isNote && isReshaped(row) ? undefined : alone, looks }
}

/** What stands between two lists, or above one of several side by side, may name their day. */
function linesAbove({ source: { section } }: ScheduleRow, isFirst: boolean): SheetRecord[] {
  const { ownTitles, group, from, block } = section
  const texts = [...(isFirst ? [] : ownTitles), ...(group === "" || PART_OF_DAY.test(group) ? [] : [group])]
  return texts.map((alone) => ({ row: from, ...(block > 0 && { block }), cells: {}, alone }))
}

/** The rooms that the sheets name, as written and in order. */
export function roomNames(sheets: readonly ScheduleSheet[], isRoom: (name: string) => boolean): string[] {
  const places = new Map<string, { venueName: string; place: string }>()
  const lineOf = (cell: Cell | undefined): string => textOf(cell).replace(/\s+/g, " ").trim()
  for (const { cells, alone, looks } of sheets.flatMap(({ records }) => records)) {
    const venueName = lineOf(cells.venue)
    const place = textOf(cells.room).trim()
    if (alone === undefined && !looks) places.set(`${venueName}\n${place}`, { venueName, place })
  }
  const names = [...places.values()].flatMap(({ venueName, place }) =>
    roomsIn(place, isRoom).map((name) => roomTitle({ venueName, name })),
  )
  return [...new Set(names.map(lineOf))]
}

/** The rows of a file, before anything in them is read. Lists that stand side by side follow each other. */
export function scheduleSheets(rows: readonly ScheduleRow[], when: WhenReader): ScheduleSheets {
  const origins = new Map<string, ScheduleRow>()
  const sheets = [...groupedBy(rows, ({ line }) => line.place.sheet)].map(([index, own]): ScheduleSheet => {
    const bySection = [...groupedBy(own, ({ source }) => source.section)].sort(
      ([a], [b]) => a.block - b.block || a.from - b.from,
    )
    const { table, titles, from } = bySection.map(([section]) => section)[0] as Section
    findUnheadedRooms(own.filter((row) => isReshaped(row) && !row.line.place.cell))
    const fields = new Set<string>()
    const records = bySection.flatMap(([section, lines]) => [
      ...linesAbove(lines[0] as ScheduleRow, section.from === from),
      ...joinSlots(lines).flatMap((row) => {
        const record = recordOf(row)
        const parts = isReshaped(row) || record.looks === "leftOut" ? [record] : meetingsOfRow(record, when)
        for (const part of parts) {
          origins.set(keyOf({ ...part, sheet: index }), row)
          for (const field of Object.keys(part.cells))
            if (field in record.cells || !isBlank(part.cells[field])) fields.add(field)
        }
        return parts
      }),
    ])
    return { index, name: table.sheet, records, fields, titles, grid: own.some(({ line }) => line.place.cell) }
  })
  return { sheets: sheets.sort((a, b) => a.index - b.index), rowAt: (place) => origins.get(keyOf(place)) }
}
