import { isSerial } from "@/lib/core/imports/rules/headings"
import { joinKept } from "@/lib/core/imports/rules/kept"
import { isPrivate } from "@/lib/core/imports/rules/samples"
import type { Reshaped } from "@/lib/core/imports/schema/list"
import { isRemark } from "@/lib/kernel/sheets/records"
import { type Cell, cellName, isBlank, normaliseHeader, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { PERSON_TRAITS } from "../../schema/record"
import { type GridColumns, gridColumns, SUM } from "./grid-columns"
import { entriesOfGridRow, type GridEntry } from "./grid-row"
import { titleOf } from "./headings"
import { isLegendLine, type Legend, markOf } from "./marks"
import { namesIn, TRAIT_HEADINGS } from "./person"
import { isRemarkHeading } from "./sheet"

/** `fault`: the code of what keeps its whole row from being read. */
type PlacedEntry = GridEntry & { readonly fault?: string }

/** `entries`: by the names of their cells. `columns`: the headings of those that are no meetings. `blanks`: empty cells. */
export type Grid = Reshaped & {
  readonly entries: ReadonlyMap<string, PlacedEntry>
  readonly columns: readonly string[]
  readonly blanks: number
}

type Row = readonly Cell[]

const SEARCHED_ROWS = 15
const MOST_HEADING_ROWS = 4
const closedUp = (cell: Cell | undefined): string => textOf(cell).replace(/\s/g, "")
/** 姓名, also in a corner that is divided by a line: 会议\姓名. */
const isNameHeading = (cell: Cell | undefined): boolean =>
  /^(?:(?:代表|委员|组成人员)?姓名|名字|组成人员|人员|委员|代表|name)$|^.{0,8}姓名(?:[\\/／]?(?:会议|日期|会次|时间))?$/i.test(
    closedUp(cell),
  )
const TOTAL = /^(?:合\s*计|总\s*计|小\s*计|共计|[应实]到|(?:出席|缺席|请假|到会|出勤)(?:人数|率)?$|[应实]出席|total)/i

/** The rows of headings that begin with the one that has 姓名: those below it have no name, and one above may hold meetings. */
function headingRows(rows: readonly Row[], at: number, column: number): { first: number; last: number } {
  const right = (row: Row | undefined): Cell[] => (row ?? []).slice(column + 1).filter((cell) => !isBlank(cell))
  const goesOn = (row: Row | undefined): boolean =>
    right(row).length > 0 &&
    (isBlank(row?.[column]) || isNameHeading(row?.[column]) || /^(?:会议)?(?:日期|时间)$/.test(textOf(row?.[column])))
  let last = at
  while (last - at < MOST_HEADING_ROWS - 1 && goesOn(rows[last + 1])) last++
  const above = rows[at - 1]
  const hasMeetings = right(above).some(
    (cell) => /次|会议$|^\d{4}年$|\d[日号]/.test(textOf(cell)) && !/[:：]|表$/.test(textOf(cell)),
  )
  return { first: hasMeetings && isBlank(above?.[column]) && isBlank(above?.[0]) ? at - 1 : at, last }
}

const hasHeading = (headings: string, cell: Cell | undefined): boolean =>
  headings
    .toLowerCase()
    .split("|")
    .includes(normaliseHeader(textOf(cell)))

/** True when days stand below one of these headings, beside names. In a grid, 会议日期 stands above the meetings instead. */
export function listsDays({ rows }: Table, headings: string, when: WhenReader): boolean {
  return rows.slice(0, SEARCHED_ROWS).some((header, at) => {
    const name = header.findIndex(isNameHeading)
    const hasDay = (row: Row, column: number): boolean =>
      !isBlank(row[name]) && row[name] !== header[name] && (when(row[column], "day")?.days.length ?? 0) > 0
    const below = rows.slice(at + 1, at + 6)
    return header.some((cell, column) => hasHeading(headings, cell) && below.some((row) => hasDay(row, column)))
  })
}

/** The headings of the columns that say nothing of any one meeting. */
const unusedOf = ({ others }: GridColumns): string[] =>
  others
    .filter(({ column, heading }) => !isRemarkHeading(heading) && !isSerial({ column, upper: "", lower: heading }))
    .map(({ heading }) => heading)
    .filter((heading, _, all) => !/事由|原因/.test(heading) || all.indexOf(heading) === all.lastIndexOf(heading))

/** Sums are worked out from the marks, and belong to no one meeting. */
const isSum = (heading: string): boolean => SUM.test(heading) || Boolean(markOf(heading, new Map()))

/** What an entry keeps. A heading must not be taken for a field's key, or for two headings. */
const keptOf = (entry: GridEntry | undefined): ReturnType<typeof joinKept> =>
  joinKept(
    [],
    (entry?.asides ?? [])
      .filter(({ heading }) => !isSum(heading))
      .map(({ heading, text }) => ({
        heading: heading.replaceAll("|", "/").replace(/^[a-z]/, (letter) => letter.toUpperCase()),
        text,
      })),
  )

/** Gives the rows a column for each heading under which any of them keeps a text. */
function withKept(
  fields: readonly string[],
  rows: Reshaped["rows"],
  entries: Grid["entries"],
): Pick<Reshaped, "fields" | "rows"> {
  const kept = rows.map(({ cell = "" }) => keptOf(entries.get(cell)))
  const headings = [...new Set(kept.flat().map(({ heading }) => heading))]
  const textsAt = (at: number): Cell[] =>
    headings.map((each) => kept[at]?.find(({ heading }) => heading === each)?.text ?? null)
  return {
    fields: [...fields, ...headings],
    rows: rows.map((row, at) => (row.cell ? { ...row, cells: [...row.cells, ...textsAt(at)] } : row)),
  }
}

/** A 考勤表 with people in rows and meetings in columns, as a row for each person and meeting. Null when the sheet is none. */
export function readGrid(table: Table, legend: Legend, when: WhenReader): Grid | null {
  const { sheet, rows } = table
  const top = rows.slice(0, SEARCHED_ROWS).findIndex((row) => row.some(isNameHeading))
  if (top < 0) return null
  const candidates = (rows[top] ?? []).filter(isNameHeading).map(closedUp)
  // 委员 may head the names, and is also somebody's post.
  const nameHeading = candidates.find((text) => text.includes("姓名")) ?? candidates[0]
  const headsNames = (cell: Cell | undefined): boolean => closedUp(cell) === nameHeading
  const starts = rows.flatMap((row, at) => (at >= top && row.some(headsNames) ? [at] : []))
  const columnOf = (header: Row, trait: (typeof PERSON_TRAITS)[number]): number =>
    header.findIndex((cell) => hasHeading(TRAIT_HEADINGS[trait], cell))
  const traits = PERSON_TRAITS.filter((trait) => starts.some((start) => columnOf(rows[start] ?? [], trait) >= 0))
  const reshaped: Reshaped["rows"][number][] = []
  const entries = new Map<string, PlacedEntry>()
  const columns: string[] = []
  const unread = new Set<string>()
  let blanks = 0
  let end = -1
  let lastPerson = -1
  // A sheet may hold a grid for each half year or page, each under headings of its own.
  for (const start of starts) {
    if (start <= end) continue
    const header = rows[start] ?? []
    const nameColumn = header.findIndex(headsNames)
    const { first, last } = headingRows(rows, start, nameColumn)
    end = last
    const sheetTitle = titleOf(rows.slice(0, Math.min(top, first)), sheet, when)
    const ownTitle = start === top ? sheetTitle : titleOf(rows.slice(lastPerson + 1, first), "", when)
    const title =
      ownTitle.year === "" && !ownTitle.category ? sheetTitle : { ...ownTitle, year: ownTitle.year || sheetTitle.year }
    const next = starts.find((other) => other > last) ?? rows.length
    const body = rows.slice(last + 1, next)
    const ofPerson = [nameColumn, ...traits.map((trait) => columnOf(header, trait))]
    const all = gridColumns({ table, first, last, body, taken: new Set(ofPerson), title, legend, when })
    const { meetings } = all
    if (meetings.length === 0 && start === top) return null
    columns.push(...unusedOf(all))
    const others = all.others.filter(({ column, heading }) => {
      const filled = body.map((cells) => cells[column] ?? null).filter((cell) => !isBlank(cell))
      return !isSerial({ column, upper: "", lower: heading }) && !isPrivate(heading, filled)
    })
    for (const other of all.others)
      if (!isSerial({ ...other, upper: "", lower: other.heading }) && (isSum(other.heading) || !others.includes(other)))
        unread.add(other.heading)
    const isBeside = header.findLastIndex(headsNames) !== nameColumn
    const seen = new Set<string>()
    for (const [offset, cells] of body.entries()) {
      const at = last + 1 + offset
      const filled = cells.filter((cell) => !isBlank(cell)).map((cell) => textOf(cell).trim())
      const [lead = ""] = filled
      const isTotal = TOTAL.test(lead) || TOTAL.test(textOf(cells[nameColumn]).trim())
      if (isTotal) reshaped.push({ row: at + 1, cells: [filled.join(" ")], isTotal })
      if (isTotal || filled.length === 0) continue
      const unmarked = meetings.filter((meeting) => meeting.columns.every(({ column }) => isBlank(cells[column])))
      const isNameless = isBlank(cells[nameColumn])
      if (next < rows.length && at === next - 1 && isNameless) continue
      const isText = isNameless || isLegendLine(lead) || /[表:：]/.test(lead)
      if (isRemark(lead) || (unmarked.length === meetings.length && isText)) {
        if (filled.join("").length > 4) reshaped.push({ row: at + 1, cells: [filled.join(" ")], isNote: true })
        continue
      }
      lastPerson = at
      blanks += unmarked.length
      const person = ofPerson.map((column) => cells[column] ?? null)
      const who = person.map(closedUp).join("\n")
      const isUnclear = seen.has(who) || namesIn(cells[nameColumn]).length > 1
      const fault = isBeside ? "attendance_grids_beside" : isUnclear ? "attendance_row_unclear" : undefined
      seen.add(who)
      for (const entry of entriesOfGridRow(cells, { meetings, others }, legend)) {
        const cell = cellName(at, entry.column)
        const {
          meeting,
          monthAndDate,
          date = monthAndDate?.replace(/0?(\d{1,2})-0?(\d{1,2})/, "$1月$2日") ?? null,
        } = entry.meeting
        entries.set(cell, { ...entry, fault })
        reshaped.push({ row: at + 1, cell, cells: [...person, meeting, date, entry.text] })
      }
    }
  }
  const fields = ["name", ...traits, "meeting", "date", "standing"]
  const notes = unread.size > 0 ? [{ code: "columns_unread", data: { columns: { list: [...unread] } } }] : []
  return { ...withKept(fields, reshaped, entries), isSure: true, notes, entries, columns, blanks }
}
