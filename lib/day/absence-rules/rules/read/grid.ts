import { nameKey } from "@/lib/core/names/rules/normalise"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isRemark } from "@/lib/kernel/sheets/records"
import { type Cell, cellName, isBlank, mapColumns, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import type { FileRecord } from "../../schema/record"
import { gridColumns } from "./grid-columns"
import { recordsOfGridRow } from "./grid-row"
import { titleOf } from "./headings"
import { isLegendLine, type Legend } from "./marks"
import { isRunningNumber, namesIn, PERSON_FIELDS, statedIn, traitsIn } from "./person"
import { isRemarkHeading, type SheetRead } from "./sheet"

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

/** A 考勤表 with people in rows and meetings in columns. Null when the sheet is none. */
export function readGrid(table: Table, legend: Legend, when: WhenReader): Outcome<SheetRead> | null {
  const { sheet, rows } = table
  const top = rows.slice(0, SEARCHED_ROWS).findIndex((row) => row.some(isNameHeading))
  if (top < 0) return null
  const candidates = (rows[top] ?? []).filter(isNameHeading).map(closedUp)
  // 委员 may head the names, and is also somebody's post.
  const nameHeading = candidates.find((text) => text.includes("姓名")) ?? candidates[0]
  const headsNames = (cell: Cell | undefined): boolean => closedUp(cell) === nameHeading
  const starts = rows.flatMap((row, at) => (at >= top && row.some(headsNames) ? [at] : []))
  const records: FileRecord[] = []
  const remarks: string[] = []
  const unusedColumns: string[] = []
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
    const { mapping } = mapColumns(
      [header.map((cell) => (/[\d次]/.test(textOf(cell)) ? null : cell))],
      0,
      PERSON_FIELDS,
    )
    const taken = new Set([nameColumn, ...Object.values(mapping)])
    const found = gridColumns({ table, first, last, body, taken, title, legend, when })
    if (!found.ok) return found
    const { meetings, others } = found.value
    if (meetings.length === 0 && start === top) return null
    const twice = header.findLastIndex(headsNames)
    if (twice !== nameColumn)
      return refuse({
        code: "attendance_column_wrong",
        sheet,
        cell: cellName(start, twice),
        value: textOf(header[twice]),
        problem: "blocks",
      })
    const isBeside = (heading: string): boolean =>
      others.filter((other) => other.heading === heading).length > 1 && /事由|原因/.test(heading)
    unusedColumns.push(
      ...others
        .map(({ heading }) => heading)
        .filter((heading) => !isRemarkHeading(heading) && !isRunningNumber(heading) && !isBeside(heading)),
    )
    const seen = new Set<string>()
    for (const [offset, cells] of body.entries()) {
      const at = last + 1 + offset
      const row = at + 1
      const filled = cells.filter((cell) => !isBlank(cell)).map((cell) => textOf(cell).trim())
      const [lead = ""] = filled
      if (filled.length === 0 || TOTAL.test(lead) || TOTAL.test(textOf(cells[nameColumn]).trim())) continue
      const unmarked = meetings.every(({ columns }) => columns.every(({ column }) => isBlank(cells[column])))
      const aboveNext = next < rows.length && at === next - 1 && isBlank(cells[nameColumn])
      if (
        isRemark(lead) ||
        aboveNext ||
        (unmarked && (isBlank(cells[nameColumn]) || isLegendLine(lead) || /[表:：]/.test(lead)))
      ) {
        if (!aboveNext && filled.join("").length > 4) remarks.push(filled.join(" "))
        continue
      }
      const [person, another] = namesIn(cells[nameColumn])
      if (!person || another)
        return refuse({ code: "attendance_cell_wrong", sheet, row, field: "name", value: statedIn(cells[nameColumn]) })
      lastPerson = at
      const traits = traitsIn(Object.fromEntries(Object.entries(mapping).map(([key, column]) => [key, cells[column]])))
      const who = [nameKey(person), person.replace(/^[^（]*/, ""), ...Object.values(traits)].join("\n")
      if (seen.has(who)) return refuse({ code: "attendance_person_unclear", sheet, row, name: person, count: 2 })
      seen.add(who)
      const own = recordsOfGridRow(cells, { person, traits, sheet, row }, found.value, legend)
      if (!own.ok) return own
      records.push(...own.value)
      blanks += meetings.filter(({ columns }) => columns.every(({ column }) => isBlank(cells[column]))).length
    }
  }
  return accept({ records, remarks, columns: unusedColumns, blanks })
}
