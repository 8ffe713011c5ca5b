import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { columnsRead, isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheets/records"
import { type Cell, detectTable, type FieldSpec, isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { Assumption, FileRecord } from "../../schema/record"
import { dayIn, isBareName, kindOfMeeting, type SheetTitle, titleOf } from "./headings"
import { isLegendLine, type Legend, leaveIn, type Mark, markOf } from "./marks"
import { isRunningNumber, namesIn, PERSON_FIELDS, statedIn, traitsIn } from "./person"
import { type Aside, isRemarkHeading, leaveHintOf, type SheetRead, settleLeave, withAsides } from "./sheet"

const NO_TICKS = ["次数", "天数", "人数", "时间", "日期", "率", "原因", "事由", "理由", "人员", "分钟"]

const FIELDS: readonly FieldSpec[] = [
  ...PERSON_FIELDS,
  {
    key: "date",
    synonyms: ["日期", "会议日期", "活动日期", "会议时间", "时间", "date"],
    unless: ["假", "申请", "批", "录入", "签"],
  },
  {
    key: "standing",
    synonyms: [
      "到会",
      "到会情况",
      "出席情况",
      "出勤情况",
      "参会情况",
      "签到情况",
      "出勤",
      "考勤",
      "状态",
      "standing",
      "attendance",
    ],
    unless: [...NO_TICKS, "未", "不", "假", "批", "应"],
  },
  {
    key: "came",
    synonyms: ["出席", "是否出席", "是否到会", "是否参加", "是否参会", "实到"],
    unless: [...NO_TICKS, "未", "不", "应"],
  },
  { key: "missed", synonyms: ["缺席", "是否缺席", "无故缺席", "缺勤", "未到", "未到会", "未出席"], unless: NO_TICKS },
  { key: "late", synonyms: ["迟到", "是否迟到"], unless: NO_TICKS },
  { key: "early", synonyms: ["早退", "是否早退"], unless: NO_TICKS },
  {
    key: "leave",
    synonyms: ["是否请假", "请假", "请假情况", "有无请假", "请假类型", "leave"],
    unless: [...NO_TICKS, "未", "批", "手续", "单"],
  },
  {
    key: "meeting",
    synonyms: ["会议", "会议名称", "活动名称", "会议或活动", "活动", "会次", "届次", "meeting"],
    unless: ["地点"],
  },
  { key: "period", synonyms: ["时段", "场次", "上下午"] },
  {
    key: "category",
    synonyms: ["类别", "会议类别", "会议类型", "类型", "category", "kind"],
    unless: ["人员", "代表", "假"],
  },
  {
    key: "approved",
    synonyms: ["批准", "是否批准", "审批", "审批结果", "approved"],
    unless: ["人", "时间", "日期", "未"],
  },
  { key: "reason", synonyms: ["事由", "请假事由", "请假原因", "原因", "理由", "reason"] },
  { key: "askedOn", synonyms: ["请假日期", "申请日期", "申请时间", "asked"] },
]

/** Columns that are ticked, in place of one that says where somebody stands. */
const TICKED = { missed: "absent", leave: "leave", late: "late", early: "early" } as const

type ListContext = {
  readonly sheet: string
  readonly title: SheetTitle
  readonly legend: Legend
  readonly when: WhenReader
  /** The reasons stand under 请假事由, so whoever has one asked for leave. */
  readonly reasonIsOfLeave: boolean
  readonly unread: (row: number) => readonly Aside[]
}

const isTicked = (text: string): boolean => text !== "" && yesOrNo(text) !== false && leaveIn(text) !== false

/** Where somebody stands by the columns of their row. Undefined when they do not say, or contradict each other. */
function markOfRow(cells: SheetRecord["cells"], legend: Legend): ReturnType<typeof markOf> {
  const written = markOf(textOf(cells.standing ?? cells.came), legend)
  if (written === undefined) return undefined
  const ticks = Object.entries(TICKED).filter(([key]) => isTicked(statedIn(cells[key])))
  const ticked = (standing: Mark["standing"]): boolean => ticks.some(([, own]) => own === standing)
  if (written && written.standing !== "present") return written
  if (written && ticked("absent")) return undefined
  const slip = (["late", "early"] as const).find(ticked)
  if (slip) return { standing: slip, reason: "" }
  if (written) return written
  if (ticked("absent") || ticked("leave")) return { standing: ticked("leave") ? "leave" : "absent", reason: "" }
  return /^(?:否|no?)$/i.test(statedIn(cells.missed)) ? { standing: "present", reason: "" } : undefined
}

function recordsOfRow({ cells, row }: SheetRecord, context: ListContext): Outcome<FileRecord[]> {
  const { sheet, title, legend, when } = context
  const text = (key: string): string => statedIn(cells[key])
  const wrong = (field: string, value = text(field)) =>
    refuse({ code: "attendance_cell_wrong", sheet, row, field, value: value.slice(0, 40) })
  const names = namesIn(cells.name)
  if (names.length === 0) return wrong("name")
  const day = "date" in cells ? dayIn(cells.date, title.year, when) : title.day
  if (!day) return wrong("date")
  const asked = text("askedOn") === "" ? { date: "" } : dayIn(cells.askedOn, title.year, when)
  if (!asked) return wrong("askedOn")
  const mark = markOfRow(cells, legend)
  if (!mark) return wrong("standing", text("standing") || text("came") || text("missed"))
  if (text("meeting").length > 180) return wrong("meeting")
  const kind = kindOfMeeting(text("category"), text("meeting"), title)
  if (!kind) return text("category") === "" ? wrong("kind", text("meeting")) : wrong("category")
  const decided = text("approved") === "" ? undefined : yesOrNo(text("approved"), "approved")
  if (decided === null) return wrong("approved")

  const leaveCell = textOf(cells.leave).trim()
  const leaveMark = yesOrNo(leaveCell) === null ? markOf(leaveCell, legend) : undefined
  const onLeave = text("leave") === "" && yesOrNo(leaveCell) === null ? undefined : isTicked(leaveCell)
  if (onLeave === false && mark.standing === "leave" && leaveIn(leaveCell) !== false) return wrong("leave", leaveCell)
  const unread = context.unread(row)
  const hints = [
    leaveIn(text("reason")) ?? ((context.reasonIsOfLeave && text("reason") !== "") || undefined),
    asked.date !== "" || undefined,
    ...unread.map(leaveHintOf),
  ]
  const settled = settleLeave(mark, { decided: decided ?? (onLeave === false ? false : undefined), onLeave, hints })
  const remarks = unread.filter((cell) => isRemarkHeading(cell.heading))

  const own =
    text("meeting") || (text("category") && kind.assumed.length === 0 ? title.meeting || text("category") : "")
  const name = kind.assumed.includes("kindFromTitle") && isBareName(own) ? title.meeting + own : own
  const period = text("period") || (/[上下]午|晚上/.exec(text("date"))?.[0] ?? "")
  const assumed: Assumption[] = [...day.assumed, ...kind.assumed, ...settled.assumed]
  const reason = [mark.reason, leaveMark?.reason, text("reason"), ...remarks.map((cell) => cell.text)]
  return accept(
    names.map((person) =>
      withAsides(
        {
          person,
          traits: traitsIn(cells),
          date: day.date,
          meeting: period === "" ? name : `${name}（${period.slice(0, 10)}）`,
          category: kind.category,
          standing: settled.standing,
          approved: settled.approved,
          reason: [...new Set(reason)].filter(Boolean).join(" "),
          askedOn: asked.date,
          sheet,
          row,
          assumed,
          unused: [],
        },
        unread,
      ),
    ),
  )
}

/** Finds the headings. A line such as 时间：1月20日 above them belongs to the title, and is no upper row of theirs. */
const detectList = (rows: Table["rows"]) =>
  detectTable(
    rows.slice(0, 15).map((row) => row.map((cell) => (/^[^(（]*[:：]\s*\S/.test(textOf(cell)) ? null : cell))),
    FIELDS,
  )

/** True when days stand below a heading for them, beside names. In a grid, 会议日期 stands above the meetings instead. */
export function listsDays({ rows }: Table, when: WhenReader): boolean {
  const { headerRow, mapping } = detectList(rows)
  const { name, date } = mapping
  if (name === undefined || date === undefined) return false
  return rows
    .slice(headerRow + 1, headerRow + 6)
    .some((row) => !isBlank(row[name]) && row[name] !== rows[headerRow]?.[name] && when(row[date], "day")?.days.length)
}

/** A sheet with one row for each person and meeting. Null when it is none. The meeting and its day may stand in the title. */
export function readList({ sheet, rows }: Table, legend: Legend, when: WhenReader): Outcome<SheetRead> | null {
  const { headerRow, mapping, unmapped } = detectList(rows)
  const title = titleOf(rows.slice(0, Math.max(0, headerRow)), sheet, when)
  const hasStanding = ["standing", "came", "missed"].some((key) => key in mapping)
  if (!("name" in mapping) || !hasStanding || !("date" in mapping || title.day)) return null
  const read = columnsRead(rows[headerRow] ?? [], mapping, FIELDS)
  const others = unmapped.filter(({ column, header }) => !read.has(column) && !isRunningNumber(header))
  const cellAt = (row: number, column: number): Cell | undefined => rows[row - 1]?.[column]
  const unread = (row: number) =>
    others
      .map(({ column, header }) => ({ heading: header, text: statedIn(cellAt(row, column)) }))
      .filter(({ text }) => text !== "")
  const records: FileRecord[] = []
  const remarks: string[] = []
  const reasonIsOfLeave = /^[^缺未]*假[^缺未]*$/.test(textOf(rows[headerRow]?.[mapping.reason ?? -1]))
  for (const line of readRows(rows, headerRow, mapping, FIELDS, true)) {
    const filled = (rows[line.row - 1] ?? []).filter((cell) => !isBlank(cell)).map((cell) => textOf(cell).trim())
    if (isTotal(line) || (line.alone !== undefined && /^\d+$/.test(line.alone))) continue
    if (
      isRemark(filled[0] ?? "") ||
      (line.alone !== undefined && isBlank(line.cells.name)) ||
      isLegendLine(line.alone)
    ) {
      remarks.push(filled.join(" "))
      continue
    }
    const found = recordsOfRow(line, { sheet, title, legend, when, unread, reasonIsOfLeave })
    if (!found.ok) return found
    records.push(...found.value)
  }
  return accept({
    records,
    remarks,
    columns: others.map(({ header }) => header).filter((header) => !isRemarkHeading(header)),
    blanks: 0,
  })
}
