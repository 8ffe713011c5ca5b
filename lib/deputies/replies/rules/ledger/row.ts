import { readPeriod } from "@/lib/core/office/rules/count-period"
import type { DayPeriod } from "@/lib/core/office/schema/period"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { type Cell, isFormula } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { Rating, ReplyClass } from "../../schema/kinds"
import { cellText, classOf, entriesOf, ratingOf, saysNotYet, unitsOf } from "./cells"
import type { DayReader } from "./days"
import type { LedgerField } from "./fields"

/** What a ledger says of one unit that is to reply. `unit` is "" when it names none. */
export type LedgerPart = {
  readonly unit: string
  /** Null: not handed over yet. */
  readonly handedOn: string | null
  /** The day or the period that the ledger itself gives. */
  readonly due: string | DayPeriod | null
  readonly hard: boolean
  readonly answeredOn: string | null
  readonly replyClass: ReplyClass | null
  readonly rating: Rating | null
}

export type LedgerCells = Readonly<Partial<Record<LedgerField, Cell>>>
type RowRead = { parts: LedgerPart[]; assisting: string[]; problems: CellProblem[] }

/** `from`: the first day that a hand-over without a year can mean. */
export function readLedgerRow(cells: LedgerCells, readDays: DayReader, from: string): RowRead {
  const problems: CellProblem[] = []
  const text = (field: LedgerField): string => cellText(cells[field])
  const note = (field: LedgerField, code: string, severity: CellProblem["severity"] = "error", day = ""): null => {
    problems.push({ field, code, severity, data: { value: text(field).slice(0, 40), day } })
    return null
  }
  const daysIn = (field: LedgerField, earliest: string): readonly string[] => {
    if (saysNotYet(text(field))) return []
    const read = isFormula(cells[field]) ? { problem: "formula_cell" } : readDays(cells[field], earliest)
    if ("problem" in read) return note(field, read.problem) ?? []
    if (read.assumed) note(field, "handling_ledger_year_assumed", "note", read.days[0])
    return read.days
  }
  const { replying, assisting } = unitsOf(cells.units)
  // After a send-back, the period runs from the last hand-over.
  const handedOn = [...daysIn("handedOn", from)].sort().at(-1) ?? null
  const answers = daysIn("answeredOn", handedOn ?? from)
  const isUnderWay = answers.length > 0 || (replying.length > 0 && text("handedOn") === "")
  if (isUnderWay && saysNotYet(text("handedOn"))) note("handedOn", "handling_ledger_not_handed")
  if (handedOn && answers.some((day) => day < handedOn))
    note("answeredOn", "handling_ledger_answer_first", "error", handedOn)
  const due = readPeriod(text("dueOn")) ?? daysIn("dueOn", handedOn ?? from)[0] ?? null
  if (handedOn && typeof due === "string" && due < handedOn)
    note("dueOn", "handling_ledger_answer_first", "error", handedOn)
  const hard =
    text("hard") === "" ? false : (yesOrNo(text("hard")) ?? (/^(?:疑难|已?延期)$/u.test(text("hard")) || null))
  if (hard === null) note("hard", "unknown_value")
  const replyClass = saysNotYet(text("replyClass"))
    ? null
    : (classOf(text("replyClass")) ?? note("replyClass", "handling_ledger_class", "warning"))
  const rating = saysNotYet(text("rating"))
    ? null
    : (ratingOf(text("rating")) ?? note("rating", "handling_ledger_rating"))
  if (rating && saysNotYet(text("answeredOn"))) note("answeredOn", "handling_ledger_rated_unanswered", "warning")
  const units = replying.length > 0 ? replying : [""]
  const [firstAnswer = null] = [...answers].sort()
  const parts = units.map((unit, at): LedgerPart => {
    const answeredOn = answers.length === units.length ? (answers[at] ?? null) : firstAnswer
    return { unit, handedOn, due, hard: hard === true, answeredOn, replyClass, rating }
  })
  return { parts, assisting: [...assisting, ...entriesOf(cells.assisting)], problems }
}
