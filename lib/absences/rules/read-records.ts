import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type Cell, detectTable, type FieldSpec, isFormula, saysNone, type Table, textOf } from "@/lib/kernel/sheet"
import { isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheet-records"
import { type WhenReader, whenReader } from "@/lib/kernel/when/cells"
import { daysOf } from "@/lib/kernel/when/days"
import { PLENARY_WORDS } from "@/lib/meetings/schema/kinds"
import { normaliseName } from "@/lib/names/rules/normalise"
import type { AttendanceRecord, Occasion, RecordStanding } from "../schema/record"

const FIELDS: readonly FieldSpec[] = [
  { key: "name", required: true, synonyms: ["姓名", "代表姓名", "委员姓名", "名字", "人员", "name", "person"] },
  { key: "date", required: true, synonyms: ["日期", "会议日期", "活动日期", "时间", "date"], unless: ["请假", "申请"] },
  {
    key: "standing",
    required: true,
    synonyms: ["到会", "到会情况", "出席情况", "出勤情况", "出勤", "考勤", "状态", "standing", "attendance"],
  },
  { key: "unit", synonyms: ["单位", "工作单位", "代表团", "选举单位", "unit"] },
  { key: "meeting", synonyms: ["会议", "会议名称", "活动名称", "会议或活动", "活动", "meeting"] },
  { key: "category", synonyms: ["类别", "会议类别", "会议类型", "类型", "category", "kind"] },
  { key: "approved", synonyms: ["批准", "是否批准", "审批", "审批结果", "approved"], unless: ["人"] },
  { key: "reason", synonyms: ["事由", "请假事由", "请假原因", "原因", "理由", "reason"] },
  { key: "askedOn", synonyms: ["请假日期", "申请日期", "请假时间", "asked"] },
]

type Words<T> = readonly (readonly [T, RegExp])[]
const STANDINGS: Words<RecordStanding> = [
  ["present", /^(出席|到会|参加|已到|实到|[√✓]|present)$/i],
  ["late", /^(迟到(\d+分钟)?|late)$/i],
  ["early", /^(早退(\d+分钟)?|early)$/i],
  ["leave", /^([请病事公]假|leave)$/i],
  ["absent", /^((无故)?(缺席|未到会?|不到会)|缺勤|未参加|×|absent)$/i],
]
/** The narrowest first: these are also looked for in the name of a meeting. */
const CATEGORIES: Words<Occasion> = [
  ["activity", /活动|座谈|视察|调研|检查|培训|^activity$/i],
  ["committee", /常委会|常务委员会|^committee$/i],
  ["delegation", /代表团|分团|^delegation$/i],
  ["plenary", new RegExp(PLENARY_WORDS.join("|"), "i")],
  ["session", /大会|人代会|^session$/i],
]
const APPROVALS: Words<boolean> = [
  [true, /^(是|已?批准|同意|[√✓]|y|yes|true|1)$/i],
  [false, /^(否|[未不]批准?|不同意|×|n|no|false|0)$/i],
]
const meaningOf = <T>(words: Words<T>, text: string): T | undefined =>
  words.find(([, pattern]) => pattern.test(text))?.[0]

/** `assumed`: leave of which the file does not say whether it was approved. It is taken as approved. */
export type FileRecord = AttendanceRecord & {
  readonly unit: string
  readonly sheet: string
  readonly row: number
  readonly assumed: boolean
}

function recordOf({ cells, row }: SheetRecord, sheet: string, when: WhenReader): Outcome<FileRecord> {
  const text = (key: string): string => (saysNone(textOf(cells[key])) ? "" : textOf(cells[key]).trim())
  const wrong = (field: string) => refuse({ code: "attendance_cell_wrong", sheet, row, field, value: text(field) })
  const day = (cell: Cell | undefined): string | undefined => {
    const read = daysOf(when(cell, "day")?.days ?? [], { near: null, last: null, first: null })
    return "days" in read ? read.days[0] : undefined
  }
  const person = normaliseName(text("name"))
  const date = day(cells.date)
  const askedOn = text("askedOn") === "" ? "" : day(cells.askedOn)
  const standing = meaningOf(STANDINGS, text("standing"))
  const category = meaningOf(CATEGORIES, text("category") || text("meeting"))
  const approved = text("approved") === "" ? standing === "leave" : meaningOf(APPROVALS, text("approved"))
  if (person === "" || isFormula(cells.name)) return wrong("name")
  if (!date) return wrong("date")
  if (askedOn === undefined) return wrong("askedOn")
  if (!standing) return wrong("standing")
  if (!category) return wrong("category")
  if (approved === undefined) return wrong("approved")
  const meeting = text("meeting") || text("category")
  if (meeting.length > 200)
    return refuse({ code: "attendance_cell_wrong", sheet, row, field: "meeting", value: meeting.slice(0, 20) })
  const reason = text("standing") === "病假" ? `病假 ${text("reason")}`.trim() : text("reason")
  return accept({
    person,
    unit: text("unit"),
    date,
    meeting,
    category,
    standing,
    approved,
    reason,
    askedOn,
    sheet,
    row,
    assumed: approved && text("approved") === "",
  })
}

/**
 * Reads the attendance in all sheets of a file, whole or not at all. A row that stands twice counts once. `skipped`: sheets that
 * are hidden or hold no such list. Refusals: attendance_not_found, attendance_cell_wrong, attendance_rows_differ.
 */
export function readAttendance(tables: readonly Table[]): Outcome<{ records: FileRecord[]; skipped: string[] }> {
  const when = whenReader()
  const records = new Map<string, FileRecord>()
  const skipped: string[] = []
  for (const { sheet, rows, hidden } of tables) {
    const { headerRow, mapping } = detectTable(rows, FIELDS)
    if (hidden || FIELDS.some(({ key, required }) => required && !(key in mapping))) {
      if (rows.length > 0) skipped.push(sheet)
      continue
    }
    for (const row of readRows(rows, headerRow, mapping, FIELDS)) {
      if (isTotal(row) || isRemark(row.alone ?? "")) continue
      const read = recordOf(row, sheet, when)
      if (!read.ok) return read
      const { person, unit, date, meeting, category, standing, approved } = read.value
      const key = [person, unit, date, meeting, category].join("\n")
      const known = records.get(key) ?? read.value
      if (known.standing !== standing || known.approved !== approved)
        return refuse({ code: "attendance_rows_differ", sheet, row: row.row, other: known.row, name: person })
      records.set(key, known)
    }
  }
  return records.size === 0
    ? refuse({ code: "attendance_not_found" })
    : accept({ records: [...records.values()], skipped })
}
