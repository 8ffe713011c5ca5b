import { type Cell, isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { GridColumns, GridMeeting } from "./grid-columns"
import { type Legend, markOf } from "./marks"
import { statedIn } from "./person"
import { type Aside, isRemarkHeading, leaveHintOf } from "./sheet"

type Row = readonly Cell[]

/** One person at one meeting of a grid. `asides`: the further cells of the row. `hints`: what they say of leave. */
export type GridEntry = {
  readonly meeting: GridMeeting
  readonly column: number
  readonly text: string
  readonly reason: string
  readonly asides: readonly Aside[]
  readonly hints: readonly (boolean | undefined)[]
}

const endOf = ({ columns }: GridMeeting): number => columns.at(-1)?.column ?? -1

/** What a person's cells under one meeting say: its one cell, or the heading of the one that is ticked among 出席, 请假 and 缺席. */
function textUnder({ columns }: GridMeeting, row: Row): string | null {
  const [only] = columns
  if (only && !only.means) return textOf(row[only.column]).trim()
  const filled = columns.filter(({ column }) => statedIn(row[column]) !== "")
  if (filled.length === 0) return null
  const standingOf = (means = ""): string | undefined => markOf(means, new Map())?.standing
  const ticked = filled.filter(({ column }) => yesOrNo(textOf(row[column])) !== false)
  const [first, second] = ticked.length > 1 ? ticked.filter(({ means }) => standingOf(means) !== "present") : ticked
  const contradicts = ticked.length > 1 && !["late", "early"].includes(standingOf(first?.means) ?? "")
  return first?.means && !second && !contradicts && textOf(row[first.column]).trim().length <= 2
    ? first.means
    : filled.map(({ column, means }) => `${means}${textOf(row[column]).trim()}`).join(" ")
}

/** The entries of one person's row, without the meetings at which they were not due. */
export function entriesOfGridRow(cells: Row, { meetings, others }: GridColumns, legend: Legend): GridEntry[] {
  const marks = meetings.flatMap((meeting) => {
    const text = textUnder(meeting, cells)
    const mark = text === null ? null : markOf(text, legend)
    return text === null || mark === null ? [] : [{ meeting, text, mark }]
  })
  const filled = others
    .map((other) => ({ ...other, text: statedIn(cells[other.column]) }))
    .filter(({ text }) => text !== "")
  const reasonColumns = others.filter(({ heading }) => isRemarkHeading(heading) || /事由|原因/.test(heading))
  // Where there are several, each belongs to the meeting on its left.
  const beside = new Set(reasonColumns.length > 1 ? reasonColumns.map(({ column }) => column) : [])
  const asides = filled.filter(
    ({ column }) => !beside.has(column) || !meetings.some((own) => endOf(own) + 1 === column),
  )
  // These do not say which meeting they are about. Leave that no cell shows may be that of any absence in the row.
  const showsLeave = marks.some(({ mark }) => mark?.standing === "leave")
  const rowHints = showsLeave ? [] : asides.map((aside) => leaveHintOf(aside) || undefined)
  return marks.map(({ meeting, text }) => {
    const own = filled.filter(({ column }) => beside.has(column) && column === endOf(meeting) + 1)
    const column = meeting.columns.find((each) => !isBlank(cells[each.column]))?.column ?? endOf(meeting)
    const reason = own.map((aside) => aside.text).join(" ")
    return { meeting, column, text, reason, asides, hints: [...rowHints, ...own.map(leaveHintOf)] }
  })
}
