import type { OwnDays } from "@/lib/core/office/schema"
import { accept } from "@/lib/kernel/outcome"
import { type CellProblem, hasErrors } from "@/lib/kernel/sheets/import"
import { type Cell, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { dayAfter, daysOf } from "@/lib/kernel/when/days"
import { ITEM_LIMITS } from "../../schema/inputs"
import type { Counting, ItemState, SourceKind } from "../../schema/item"
import { readDue } from "../deadline"
import type { LedgerColumn } from "./fields"

type TextColumn = Exclude<LedgerColumn, "handedOn" | "firstDue" | "due" | "doneOn" | "endedOn">

/** A row of a ledger, read. `units`: the responsible one first. */
export type LedgerRow = {
  readonly texts: Readonly<Record<TextColumn, string>>
  readonly units: readonly string[]
  readonly sourceKind: SourceKind
  readonly state: ItemState
  readonly hasHandedOn: boolean
  readonly handedOn: string
  readonly firstDue: string
  readonly due: string
  readonly counting: Counting | null
  readonly doneOn: string | null
  readonly endedOn: string | null
}

export type RowContext = { readonly today: string; readonly ownDays: OwnDays; readonly when: WhenReader }

const STATES: readonly (readonly [RegExp, ItemState])[] = [
  [/^(?:已?(?:撤销|取消|终止|中止)|withdrawn)/i, "withdrawn"],
  [/^(?:待销号|待核销|待验收|申请办结|申请销号|reported done)/i, "done"],
  [/^(?:待接收|未接收|未签收|not accepted)/i, "assigned"],
  [
    /^(?:(?:已经?|按期|按时|逾期|超期|延期后?)?(?:办结|完成|销号|落实|办理完毕)[。.]?$|是$|√|✓|closed|done|yes)/i,
    "closed",
  ],
  [
    /^(?:未|尚未|否|正在|在办|基本|部分|持续|长期|逾期|超期|滞后|延期|[红黄蓝]牌|(?:办理|推进|进行|落实|实施)中|in progress|no$)/i,
    "accepted",
  ],
]
const SOURCES: readonly (readonly [RegExp, SourceKind])[] = [
  [/审议意见|opinion/i, "opinion"],
  [/批示|指示|instruction/i, "instruction"],
  [/视察|调研|表态|走访|visit/i, "visit"],
  [/民生实事|project/i, "project"],
  [/答复承诺|promise/i, "promise"],
  [/建议|议案|suggestion/i, "suggestion"],
  [/计划|要点|plan/i, "plan"],
  [/会议|纪要|决定|decision/i, "decision"],
]
const meant = <T>(table: readonly (readonly [RegExp, T])[], text: string): T | undefined =>
  table.find(([pattern]) => pattern.test(text))?.[1]

/** Cells that say that there is nothing. */
const NOTHING = /^(?:[-—–/\\]+|无|暂无)$/

/** The units in a cell. 牵头：甲 配合：乙 and 甲（牵头） name them too. */
const unitsIn = (text: string): string[] =>
  text
    .replace(/(?:牵头|主办|责任|配合|协办|会办)(?:单位|部门)?[:：]|[（(](?:牵头|主办|配合|协办|会办)[）)]/g, "\n")
    .split(/[\n、，,；;/]|(?<=\p{sc=Han}{3})[ 　]+(?=\p{sc=Han}{3})/u)
    .map((name) => name.trim())
    .filter(Boolean)

/** Reads the cells of one row. It is null when a problem is an error. */
export function readLedgerRow(
  cells: Readonly<Record<string, Cell>>,
  { today, ownDays, when }: RowContext,
): { row: LedgerRow | null; problems: CellProblem[] } {
  const problems: CellProblem[] = []
  const note = (field: LedgerColumn, code: string, severity: CellProblem["severity"], data?: CellProblem["data"]) =>
    void problems.push({ field, code, severity, data })
  const written = (field: LedgerColumn): string => textOf(cells[field]).trim().replace(NOTHING, "")
  const text = (field: TextColumn, most: number): string => {
    if (written(field).length > most) note(field, "ledger_text_long", "error", { most })
    return written(field)
  }
  const dayIn = (field: LedgerColumn, near: string): string | null => {
    const read = daysOf(when(cells[field], "day")?.days ?? [], { near, last: null, first: null })
    return ("days" in read && read.days.length === 1 && read.days[0]) || null
  }
  const pastDay = (field: LedgerColumn): string | null => {
    if (written(field) === "") return null
    // A day without a year is the last of its kind, so it is looked for half a year back.
    const day = dayIn(field, dayAfter(today, -181))
    if (day === null || day > today)
      note(field, day ? "ledger_day_ahead" : "ledger_day_unread", "error", { value: written(field) })
    return day
  }
  const { title, text: long, short, name } = ITEM_LIMITS
  const texts = {
    number: text("number", 60),
    title: text("title", title).replace(/\s+/g, " "),
    demand: text("demand", long),
    kind: text("kind", short),
    source: text("source", short),
    asker: text("asker", name),
    supervisor: text("supervisor", name),
    unit: text("unit", long),
    owner: text("owner", name),
    helpers: text("helpers", long),
    state: text("state", short),
    progress: text("progress", long),
    remark: text("remark", long),
  }
  const [unit, ...others] = unitsIn(texts.unit)
  const units = [...new Set([unit ?? "", ...others, ...unitsIn(texts.helpers)])]
  if (texts.title === "") note("title", "ledger_cell_needed", "error")
  if (!unit) note("unit", "ledger_cell_needed", "error")
  if (others.length > 0) note("unit", "ledger_first_unit", "note", { value: unit ?? "" })
  if (units.length > ITEM_LIMITS.helpers + 1 || units.some((each) => each.length > name))
    note("helpers", "ledger_too_many_units", "error", { most: ITEM_LIMITS.helpers, longest: name })

  const given = pastDay("handedOn")
  const finishedOn = pastDay("doneOn")
  const closedOn = pastDay("endedOn")
  const dueIn = (field: LedgerColumn) => {
    if (written(field) === "") return null
    const day = dayIn(field, given ? dayAfter(given, 181) : today)
    const read = day
      ? accept({ due: day, counting: null })
      : readDue(written(field), { saidOn: given ?? today, ownDays })
    if (read.ok && (given || !read.value.counting)) return read.value
    note(field, read.ok ? "ledger_period_without_start" : "ledger_day_unread", "error", { value: written(field) })
    return null
  }
  const last = dueIn("due")
  const first = dueIn("firstDue") ?? last
  const stated = meant(STATES, texts.state || (/^.{0,6}$/.test(texts.progress) ? texts.progress : ""))
  if (texts.state !== "" && !stated) note("state", "ledger_state_unread", "error", { value: texts.state })
  const state = stated ?? (finishedOn || closedOn ? "closed" : "accepted")
  if (!first && written("due") + written("firstDue") === "") note("due", "ledger_cell_needed", "error")
  if (!first || hasErrors(problems)) return { row: null, problems }

  const due = last && last.due > first.due ? last.due : first.due
  const isDone = state === "done" || state === "closed"
  const doneOn = isDone ? (finishedOn ?? closedOn ?? (due < today ? due : today)) : null
  const handedOn = given ?? [today, first.due, doneOn ?? today, closedOn ?? today].sort()[0] ?? today
  if (!given) note("handedOn", "ledger_day_assumed", "note", { value: handedOn })
  if (doneOn && !finishedOn && !closedOn) note("doneOn", "ledger_day_assumed", "warning", { value: doneOn })
  if (finishedOn && !isDone) note("doneOn", "ledger_not_done", "warning")
  const endedOn = state === "closed" ? (closedOn ?? doneOn) : state === "withdrawn" ? (closedOn ?? today) : null
  if (first.due < handedOn) note("due", "ledger_days_disordered", "error")
  if ((doneOn ?? handedOn) < handedOn || (endedOn ?? today) < (doneOn ?? handedOn))
    note("doneOn", "ledger_days_disordered", "error")
  const sourceKind = meant(SOURCES, texts.kind) ?? meant(SOURCES, texts.source) ?? "other"
  const row = {
    texts,
    units,
    sourceKind,
    state,
    hasHandedOn: given !== null,
    handedOn,
    firstDue: first.due,
    due,
    counting: first.counting,
    doneOn,
    endedOn,
  }
  return { row: hasErrors(problems) ? null : row, problems }
}
