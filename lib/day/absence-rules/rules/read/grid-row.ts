import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type Cell, cellName, isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { FileRecord } from "../../schema/record"
import type { GridColumns, GridMeeting } from "./grid-columns"
import { type Legend, markOf } from "./marks"
import { statedIn } from "./person"
import { isRemarkHeading, leaveHintOf, settleLeave, withAsides } from "./sheet"

type Row = readonly Cell[]

const endOf = ({ columns }: GridMeeting): number => columns.at(-1)?.column ?? -1

/** What a person's cells under one meeting say: its one cell, or the one that is ticked among 出席, 请假 and 缺席. */
function markUnder({ columns }: GridMeeting, row: Row, legend: Legend): ReturnType<typeof markOf> {
  const [only] = columns
  if (only && !only.means) return markOf(textOf(row[only.column]), legend)
  const filled = columns.filter(({ column }) => statedIn(row[column]) !== "")
  const ticked = filled.filter(({ column }) => yesOrNo(textOf(row[column])) !== false)
  if (filled.length === 0) return null
  const [first, second] = ticked.length > 1 ? ticked.filter(({ means }) => means?.standing !== "present") : ticked
  const contradicts = ticked.length > 1 && first?.means?.standing !== "late" && first?.means?.standing !== "early"
  return first && !second && !contradicts && textOf(row[first.column]).trim().length <= 2 ? first.means : undefined
}

/** The records of one person's row. Refuses attendance_mark_wrong. */
export function recordsOfGridRow(
  cells: Row,
  whose: Pick<FileRecord, "person" | "traits" | "sheet" | "row">,
  { meetings, others }: GridColumns,
  legend: Legend,
): Outcome<FileRecord[]> {
  const marks = meetings.map((meeting) => ({ meeting, mark: markUnder(meeting, cells, legend) }))
  const asides = others
    .map((other) => ({ ...other, text: statedIn(cells[other.column]) }))
    .filter(({ text }) => text !== "")
  const reasonColumns = others.filter(({ heading }) => isRemarkHeading(heading) || /事由|原因/.test(heading))
  // Where there are several, each belongs to the meeting on its left.
  const beside = new Set(reasonColumns.length > 1 ? reasonColumns.map(({ column }) => column) : [])
  const ofRow = asides.filter(({ column }) => !beside.has(column) || !meetings.some((own) => endOf(own) + 1 === column))
  // These do not say which meeting they are about. Leave that no cell shows may be that of any absence in the row.
  const showsLeave = marks.some(({ mark }) => mark?.standing === "leave")
  const rowHints = showsLeave ? [] : ofRow.map((aside) => leaveHintOf(aside) || undefined)
  const unused = ofRow.filter(({ heading }) => isRemarkHeading(heading)).map(({ text }) => text)
  const records: FileRecord[] = []
  for (const { meeting, mark } of marks) {
    const { columns, assumed, ...about } = meeting
    if (mark === null) continue
    if (mark === undefined) {
      const column = columns.find((own) => !isBlank(cells[own.column]))?.column ?? 0
      const value = textOf(cells[column]).slice(0, 40)
      return refuse({ code: "attendance_mark_wrong", sheet: whose.sheet, cell: cellName(whose.row - 1, column), value })
    }
    const own = asides.filter(({ column }) => beside.has(column) && column === endOf(meeting) + 1)
    const settled = settleLeave(mark, { hints: [...rowHints, ...own.map(leaveHintOf)] })
    const reason = [mark.reason, ...own.map(({ text }) => text)].join(" ").trim()
    const record = { ...about, ...settled, ...whose, reason, askedOn: "", unused }
    records.push(withAsides({ ...record, assumed: [...assumed, ...settled.assumed] }, ofRow))
  }
  return accept(records)
}
