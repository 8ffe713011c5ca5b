import { isSerial } from "@/lib/core/imports/rules/headings"
import { type Cell, isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import type { Assumption, Occasion } from "../../schema/record"
import { numberingOf } from "../meeting-names"
import { dayIn, isBareName, kindOfMeeting, type SheetTitle, splitHeading } from "./headings"
import { type Legend, markOf } from "./marks"
import { isRemarkHeading } from "./sheet"

/** A meeting of a grid. It has one column, or several that are ticked and each `means` something: 出席, 请假, 缺席. */
export type GridMeeting = {
  readonly heading: string
  readonly meeting: string
  /** Day and kind are missing where heading and title do not tell them. */
  readonly date?: string
  /** 12-22, where only the year is missing. */
  readonly monthAndDate?: string
  /** Its day, where the sheet holds that as a number and so may have dropped a zero: 11.2. */
  readonly figure?: string
  readonly category?: Occasion
  readonly assumed: readonly Assumption[]
  readonly columns: { readonly column: number; readonly means?: string }[]
}

export type GridColumns = { meetings: GridMeeting[]; others: { column: number; heading: string }[] }

/** `first`, `last`: the rows of its headings. `taken`: the columns that say who somebody is. */
type GridHead = {
  readonly table: Table
  readonly first: number
  readonly last: number
  readonly body: readonly (readonly Cell[])[]
  readonly taken: ReadonlySet<number>
  readonly title: SheetTitle
  readonly legend: Legend
  readonly when: WhenReader
}

export const SUM = /合计|总计|小计|累计|统计|汇总|次数|天数|[席勤会]率|应到|应出席|排名|得分/
/** A heading over all meetings, which names none of them. */
const OVER_ALL =
  /^(?:会议)?(?:出席|出勤|到会|参会|考勤)(?:会议)?(?:情况|记录)?$|^会议(?:名称|时间|日期|次数)?$|^日期$|^会次$/

/** The headings above each column, from the top. A blank one above a filled one is that to its left: they were merged. */
function headingsOf({ table: { rows }, first, last, when }: GridHead): string[][] {
  const lines = rows.slice(first, last + 1)
  const width = Math.max(...lines.map((line) => line.length))
  const textAt = (cell: Cell | undefined): string =>
    (typeof cell === "number" && cell > 30_000 ? dayIn(cell, "", when)?.date : undefined) ?? textOf(cell).trim()
  let left: string[] = []
  return Array.from({ length: width }, (_, column) => {
    const own = lines.map((line) => textAt(line[column]))
    const highest = own.findIndex((text) => text !== "")
    left = own.map((text, depth) => (depth < highest ? (left[depth] ?? "") : text))
    return [...new Set(left)].filter((text) => text !== "" && !OVER_ALL.test(text.replace(/\s/g, "")))
  })
}

/** The meetings of a grid, and its other columns. Beside a meeting, marks under any other heading may be one too. */
export function gridColumns(head: GridHead): GridColumns {
  const { body, taken, title, legend, when } = head
  const meetings: GridMeeting[] = []
  const others: { column: number; heading: string }[] = []
  const unclear: GridMeeting[] = []
  const numbers = head.table.rows
    .slice(head.first, head.last + 1)
    .flatMap((line) => line.filter((cell) => typeof cell === "number").map(textOf))
  let ticksOf = ""
  for (const [column, parts] of headingsOf(head).entries()) {
    if (taken.has(column)) continue
    const lowest = parts.at(-1) ?? ""
    const means = /^\p{Script=Han}{2,4}$/u.test(lowest) && markOf(lowest, new Map()) ? lowest : undefined
    const heading = (means ? parts.slice(0, -1) : parts).join(" ").slice(0, 180)
    const cells = body.map((row) => row[column]).filter((cell) => !isBlank(cell))
    const { name, day, year, monthAndDate } = splitHeading(heading, title.year, when)
    const kind = heading === "" ? undefined : kindOfMeeting("", name, title)
    const isMeeting = kind !== undefined || day !== undefined || /次(?!数)/.test(name)
    const isOther =
      SUM.test(heading) ||
      isRemarkHeading(lowest) ||
      isSerial({ column, upper: "", lower: lowest }) ||
      /职务|事由|原因|名称|类[别型]|^[届场]次$/.test(lowest)
    if (isOther || !isMeeting) {
      const marked =
        !isOther && cells.some((cell) => /^[^\d是否无有]+$/.test(textOf(cell)) && markOf(textOf(cell), legend))
      if (marked && !means) unclear.push({ heading, meeting: name, assumed: [], columns: [{ column }] })
      else if (parts.length > 0) others.push({ column, heading: parts.join(" ").replace(/\s+/g, " ") })
      continue
    }
    if (means && ticksOf === heading) {
      meetings.at(-1)?.columns.push({ column, means })
      continue
    }
    ticksOf = means ? heading : ""
    // Columns are often drawn for meetings that are still to come.
    if (cells.length === 0 && !means) continue
    const meeting = kind?.assumed.includes("kindFromTitle") && isBareName(name) ? withTitle(title, name) : name
    const before = meetings.at(-1)
    let known = day === undefined ? title.day : day
    // Without a day, a meeting takes that of the one before it, which keeps their order.
    if (known === undefined && year !== "" && /次/.test(meeting))
      known = { date: before?.date?.startsWith(year) ? before.date : `${year}-01-01`, assumed: ["yearOnly"] }
    // December before January: the title's year is not that of both.
    if (
      known?.assumed.includes("yearFromTitle") &&
      known.date.slice(5, 7) <= "02" &&
      before?.category === kind?.category &&
      (before?.date?.slice(5, 7) ?? "") >= "11"
    ) {
      known = null
      if (before?.assumed.includes("yearFromTitle"))
        meetings.splice(-1, 1, { ...before, date: undefined, assumed: kind?.assumed ?? [] })
    }
    meetings.push({
      heading,
      meeting,
      date: known?.date,
      monthAndDate,
      figure: day || monthAndDate ? parts.find((part) => numbers.includes(part)) : undefined,
      category: kind?.category,
      assumed: [...(known?.assumed ?? []), ...(kind?.assumed ?? [])],
      columns: [{ column, means }],
    })
  }
  // Where January follows December, no one year holds for all.
  const months = meetings.flatMap(({ monthAndDate }) => monthAndDate?.slice(0, 2) ?? [])
  const turnsYear = months.some((month, at) => month <= "02" && (months[at - 1] ?? "") >= "11")
  const dated = turnsYear ? meetings.map((meeting) => ({ ...meeting, monthAndDate: undefined })) : meetings
  return { meetings: meetings.length > 0 ? [...dated, ...unclear] : [], others }
}

/** 第8次 under 区人大常委会考勤表 is 区人大常委会第8次; under a title that has a number of its own it is a part of that meeting. */
const withTitle = ({ meeting }: SheetTitle, name: string): string =>
  name !== "" && numberingOf(meeting).ordinal !== undefined
    ? `${meeting}（${name.replace(/[（）]/g, "")}）`
    : meeting + name
