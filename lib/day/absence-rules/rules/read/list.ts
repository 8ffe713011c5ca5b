import { tick } from "@/lib/core/imports/rules/kinds/choice"
import { type DayContext, readDay } from "@/lib/core/imports/rules/kinds/day"
import { label, prose } from "@/lib/core/imports/rules/kinds/text"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import type { CellAt, Columns, Kind, List, ValuesOf } from "@/lib/core/imports/schema/list"
import { groupedBy } from "@/lib/kernel/grouped"
import { isRemark } from "@/lib/kernel/sheets/records"
import { type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { type WhenReader, whenReader } from "@/lib/kernel/sheets/time-cells"
import { MOST_IMPORTED_RECORDS } from "../../schema/inputs"
import { occasionNamed, plainMeetingName } from "../meeting-names"
import { type Grid, listsDays, readGrid } from "./grid"
import { dayIn, type RecordDay, titleOf } from "./headings"
import { isLegendLine, type Legend, legendIn, markOf } from "./marks"
import { namesIn, TRAIT_HEADINGS } from "./person"

/**
 * `grids`: each sheet of the file, with its grid if it is one. `titleDays`: those that were read from lines above the rows. `scheduled`: the
 * event's meetings, by their plain names. `scheduledOn`: the same by their days.
 */
export type RecordContext = {
  readonly today: string
  readonly when: WhenReader
  readonly grids: Map<Table, Grid | null>
  readonly titleDays: Map<string, RecordDay | undefined>
  readonly scheduled: ReadonlyMap<string, readonly ScheduledMeeting[]>
  readonly scheduledOn: ReadonlyMap<string, readonly ScheduledMeeting[]>
  readonly event?: { readonly startsOn: string; readonly endsOn: string }
}

/** `time`: when it begins (09:00). */
type ScheduledMeeting = Readonly<Record<"title" | "kind" | "day" | "time", string>>

/** For one reading of one file. */
export const recordContext = (
  today: string,
  meetings: readonly ScheduledMeeting[] = [],
  event?: RecordContext["event"],
): RecordContext => ({
  today,
  event,
  when: whenReader(),
  grids: new Map(),
  titleDays: new Map(),
  scheduled: groupedBy(meetings, ({ title }) => plainMeetingName(title)),
  scheduledOn: groupedBy(meetings, ({ day }) => day),
})

/** The signs that a sheet explains above or below its table. The legend may be spread over the cells of a row. */
export function legendOf({ rows }: Table): Legend {
  const lines = rows.flatMap((row) => {
    const texts = row.map((cell) => textOf(cell).trim()).filter((text) => text !== "")
    const [first = ""] = texts
    if (isRemark(first) || /^图例|^符号/.test(first)) return [texts.join(" ")]
    return texts.length <= 3 ? texts.filter((text) => texts.length === 1 || /表示|[:：]/.test(text)) : []
  })
  return new Map(lines.filter((line) => isLegendLine(line)).flatMap((line) => [...legendIn(line)]))
}

/** The day that the first of these lines names. The others may give its year. */
function titleDay(lines: readonly string[], { when, titleDays }: RecordContext): RecordDay | undefined {
  const key = lines.join("\n")
  if (!titleDays.has(key)) titleDays.set(key, titleOf([lines], "", when).day)
  return titleDays.get(key)
}

/** A day on which the event runs has the event's year. Of any other the year is asked, because a register may reach years back. */
function nearEvent(at: CellAt<RecordContext>): CellAt<DayContext> {
  const { event } = at.context
  if (!event) return at
  const near = { ...at, context: { ...at.context, near: event.startsOn } }
  const day = readDay({ ...near, ask: ({ assumed }) => assumed, show: () => {} }, { edge: "first" })
  return day && day >= event.startsOn && day <= event.endsOn ? near : at
}

/** The first day of a cell or a title. */
function firstDay(at: CellAt<RecordContext>): RecordDay | undefined {
  const { cell, text, above, context } = at
  const [first] = context.when(cell, "day")?.days ?? []
  const known = first ? dayIn(cell, "", context.when) : at.heading === "" && titleDay([text, ...above], context)
  if (known) return known
  const short = first?.part.kind === "short" && typeof cell !== "number" && `${first.part.month}月${first.part.date}日`
  const date = first ? readDay(nearEvent(short ? { ...at, cell: short, text: short } : at), { edge: "first" }) : null
  if (!date) return date === null ? at.fail("day_unreadable", { value: text.slice(0, 40) }) : undefined
  const year = date.slice(0, 4)
  return { date, assumed: !text.includes(year) && above.some((line) => line.includes(year)) ? ["yearFromTitle"] : [] }
}

const day: Kind<RecordDay & { readonly period: string }, RecordContext> = {
  holds: "a day, or a range of which the first day counts",
  read(at) {
    const first = firstDay(at)
    if (first) at.show({ day: first.date })
    return first && { ...first, period: (at.heading !== "" && /[上下]午|晚上/.exec(at.text)?.[0]) || "" }
  },
  fits: (text) => /[\d月]/u.test(text.normalize("NFKC")) && !/^\D{0,3}\d{1,2}[:：点]/u.test(text),
  names: (text, context) => titleDay([text, "2000年"], context) !== undefined,
}

const MISSED = "缺席|是否缺席|无故缺席|缺勤|未到|未到会|未出席"

/** A sign means what the sheet's legend says, so cells are understood with their whole row. `isMissed`: its column asks the other way round. */
const mark: Kind<{ readonly text: string; readonly isMissed: boolean }> = {
  holds: "出席, 已签到, 迟到, 早退, 请假, 缺席, 未签到, or a sign; others are asked about",
  read: ({ text, heading }) => ({ text, isMissed: /缺|未/u.test(heading.replace(/[（(].*/u, "")) }),
  fits: (text) => markOf(text, new Map()) !== undefined || /^\P{sc=Han}$/u.test(text),
  join: (first) => first,
}

const reason: Kind<{ readonly text: string; readonly isOfLeave: boolean }> = {
  holds: "any text",
  read: ({ text, heading }) => ({ text, isOfLeave: /^[^缺未]*假[^缺未]*$/.test(heading) }),
  join: (first, second) => ({ text: `${first.text} ${second.text}`, isOfLeave: first.isOfLeave || second.isOfLeave }),
}

const names: Kind<readonly string[]> = {
  holds: "one name or several",
  read: ({ cell }) => namesIn(cell),
  fits: (text) => /\p{L}/u.test(text),
}

const trait: Kind<string> = { ...label(200), join: (first, second) => `${first} ${second}` }
const ticked: Kind<string> = { ...prose(200), holds: "a tick, or a word" }

const columns = {
  name: {
    headings:
      "姓名|代表姓名|委员姓名|名字|人员|人员姓名|组成人员|组成人员姓名|常委会组成人员|参会人员|参会人|Name|Person",
    kind: names,
    needed: true,
  },
  unit: { headings: TRAIT_HEADINGS.unit, kind: trait, several: true },
  group: {
    headings: TRAIT_HEADINGS.group,
    kind: { ...trait, names: (text: string) => /^\S{2,12}代表团$/u.test(text) },
    above: true,
  },
  sex: { headings: TRAIT_HEADINGS.sex, kind: trait },
  number: { headings: TRAIT_HEADINGS.number, kind: trait, several: true },
  date: {
    headings: "日期|会议日期|活动日期|会议时间|活动时间|时间|召开日期|召开时间|开会日期|开会时间|考勤日期|Date",
    kind: day,
    needed: true,
    above: true,
  },
  period: { headings: "时段|场次|上下午|Sitting", kind: label(200) },
  meeting: {
    headings: "会议|会议名称|活动名称|会议或活动|活动|会议活动名称|会议或活动名称|会议全称|Meeting|Meeting or activity",
    kind: label(200),
  },
  ordinal: { headings: "会次|届次|会议届次|Ordinal", kind: label(180) },
  category: {
    headings: "类别|会议类别|会议类型|类型|活动类别|活动类型|Category|Kind",
    kind: {
      ...label(200),
      holds: "大会, 全体会议, 常委会会议, 代表团会议, 活动 or 其他",
      fits: (text: string) => occasionNamed(text) !== undefined,
    },
  },
  standing: {
    headings: `到会|到会情况|出席情况|出勤情况|参会情况|签到情况|考勤情况|考勤结果|出勤|考勤|签到|签到状态|出勤状态|出席状态|考勤状态|参会状态|到会状态|状态|出席|是否出席|是否到会|是否参加|是否参会|是否签到|实到|${MISSED}|Standing|Attendance`,
    kind: mark,
    needed: true,
    several: true,
  },
  missed: { headings: MISSED, kind: ticked },
  late: { headings: "迟到|是否迟到", kind: ticked },
  early: { headings: "早退|是否早退", kind: ticked },
  leave: { headings: "是否请假|请假|请假情况|有无请假|请假类型|请假类别|Leave", kind: ticked, several: true },
  approved: {
    headings: "批准|是否批准|审批|审批结果|批准情况|审批情况|是否经批准|请假是否批准|Approved",
    kind: tick("approved"),
  },
  reason: {
    headings: "事由|请假事由|请假原因|原因|理由|请假理由|缺席原因|缺席事由|未到原因|未到会原因|未出席原因|Reason",
    kind: reason,
    several: true,
  },
  askedOn: { headings: "请假日期|申请日期|申请时间|请假申请日期|Asked|Asked on", kind: day },
} as const satisfies Columns<RecordContext>

export type RecordRow = ImportRow<ValuesOf<typeof columns>>

/** Records of attendance: a row for each person and meeting, or a grid of people by meetings. */
export const RECORDS: List<RecordContext, typeof columns> = {
  name: "attendance",
  words: "absenceRules.fields",
  action: "attendance.import",
  columns,
  main: "name",
  repeats: true,
  most: MOST_IMPORTED_RECORDS,
  isGone: (remark) => /^(?:(?:本行|此条|记录)?已?作废|会议已?取消)$/u.test(remark),
  reshape(table, _, { when, grids }) {
    const grid = listsDays(table, columns.date.headings, when) ? null : readGrid(table, legendOf(table), when)
    grids.set(table, grid)
    return grid
  },
}
