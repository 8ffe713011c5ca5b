import { joinKept } from "@/lib/core/imports/rules/kept"
import { settleJoined } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { folded } from "@/lib/core/names/rules/folded"
import type { DayPeriod } from "@/lib/core/office/schema/period"
import { enumerated } from "@/lib/kernel/listed"
import { isSame } from "@/lib/kernel/same"
import { isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import type { Rating, ReplyClass } from "../../schema/kinds"
import { cellText, numberKey, saysNotYet } from "./cells"
import type { LedgerRow } from "./list"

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
  readonly attitude: Rating | null
  readonly rating: Rating | null
}

/** One motion or suggestion of a ledger. It has `further` rows where each of its units has one. */
export type LedgerItem = {
  readonly row: LedgerRow
  readonly further: LedgerRow[]
  /** As it is written. */
  readonly number: string
  readonly title: string
  readonly parts: LedgerPart[]
  readonly assisting: string[]
}

/** What a row says of each unit that replies. */
function partsOf(row: LedgerRow): LedgerPart[] {
  if (row.values.role === "helps") return []
  const { units = [], handedOn = null, dueOn: due = null, answeredOn: answers = [], ...values } = row.values
  const { hard = false, replyClass = null, attitude = null, rating = attitude } = values
  const replying = units.filter(({ role }) => role !== "helps").map(({ name }) => name)
  const isUnderWay = answers.length > 0 || (replying.length > 0 && row.values.handedOn === undefined)
  if (isUnderWay && !handedOn && !row.isStopped) row.note("handedOn", "handling_ledger_not_handed", "error")
  for (const [field, days] of [
    ["answeredOn", answers],
    ["dueOn", [due]],
  ] as const) {
    const value = days.find((day) => handedOn && typeof day === "string" && day < handedOn)
    if (handedOn && typeof value === "string")
      row.note(field, "handling_ledger_answer_first", "error", { value, day: handedOn })
  }
  if (rating && answers.length === 0 && !row.isStopped)
    row.note("answeredOn", "handling_ledger_rated_unanswered", "warning")
  const [firstAnswer = null] = [...answers].sort()
  return (replying.length > 0 ? replying : [""]).map((unit, at, all) => {
    const answeredOn = answers.length === all.length ? (answers[at] ?? null) : firstAnswer
    return { unit, handedOn, due, hard, answeredOn, replyClass, attitude, rating }
  })
}

const helpersOf = ({ values: { units = [], assisting = [], role: ofRow } }: LedgerRow): string[] =>
  [...units.filter(({ role }) => [role, ofRow].includes("helps")), ...assisting].map(({ name }) => name)

/** What a row says that no field of its item holds: how many have signed, what is planned before the hand-over, the reply of an assisting unit, and one without its day. */
function unstored({ values, source, line }: LedgerRow): KeptColumns {
  const ofReply = ["dueOn", "answeredOn", "replyClass", "attitude", "rating"]
  const unit = enumerated((values.units ?? []).map(({ name }) => name))
  return source.columns.flatMap(({ use, heading }, at) => {
    const text = textOf(line.cells[at]).trim()
    if (use === "firstSigner" && /等\d/u.test(text)) return [{ heading: "署名原文", text }]
    if (values.handedOn === null && ["units", "assisting", "dueOn"].includes(use ?? "") && !saysNotYet(cellText(text)))
      return [{ heading: "拟办情况", text: `${heading}：${text}` }]
    const isOwn = values.role === "helps" && ofReply.includes(use ?? "") && text !== "" && !line.merged.has(at)
    if (isOwn) return [{ heading: "会办情况", text: `${unit} ${heading}：${text}` }]
    const isUndated =
      !values.answeredOn?.length &&
      (use === "replyClass" || use === "attitude" || use === "rating") &&
      Boolean(values[use])
    return isUndated ? [{ heading: "答复原文", text: `${heading}：${text}` }] : []
  })
}

/** Takes a further row of an item. It may name another unit, or say again what is known. */
function addRow(item: LedgerItem, row: LedgerRow): void {
  const { values } = row
  const namesOnlyHelpers = !values.number && !values.units && !values.answeredOn
  // Saved as text, merged cells leave the further rows of an item blank.
  if (!values.number && values.handedOn === undefined) values.handedOn = item.row.values.handedOn
  for (const part of namesOnlyHelpers ? [] : partsOf(row)) {
    const known = item.parts.find(({ unit }) => folded(unit) === folded(part.unit))
    if (!known) item.parts.push(part)
    else if (!isSame(known, { ...part, unit: known.unit }))
      row.note("number", "handling_ledger_rows_differ", "error", { value: item.number, other: item.row.number })
  }
  item.assisting.push(...helpersOf(row))
  item.row.kept = joinKept(item.row.kept, row.kept)
  item.further.push(row)
  settleJoined(row, item.row.number)
}

/**
 * The items of a ledger in its order, without those of which a row is stopped. An item that a further sheet lists again under its number
 * and title counts once, as it stands first. Every sheet may begin its numbers anew.
 */
export function ledgerItems(rows: readonly LedgerRow[]): LedgerItem[] {
  const items: LedgerItem[] = []
  const inSheet = new Map<string, LedgerItem>()
  const inFile = new Map<string, LedgerItem>()
  let above: LedgerItem | undefined
  for (const row of rows) {
    const { number = "", title = "" } = row.values
    const { sheet } = row.line.place
    row.kept = joinKept(row.kept, unstored(row))
    const keyInSheet = `${sheet} ${numberKey(number)}`
    const keyInFile = `${numberKey(number)} ${folded(title)}`
    const goesOn = number === "" && title === "" && above?.row.line.place.sheet === sheet
    const known = goesOn ? above : inSheet.get(keyInSheet)
    const first = known ?? inFile.get(keyInFile)
    if (number !== "" && row.line.cells.filter((cell) => !isBlank(cell)).length === 1) row.leaveOut("row_note", "note")
    else if (first && first.row.line.place.sheet !== sheet) {
      row.note(null, "row_elsewhere", "note", { sheet: first.row.section.table.sheet })
      row.settle("skipped")
      // Its further rows go with it.
      above = { ...first, row, further: [], parts: [], assisting: [] }
    } else if (known && (title === "" || folded(title) === folded(known.title))) {
      addRow(known, row)
      above = known
    } else {
      if (known) row.note("number", "handling_ledger_number_twice", "error", { value: number, other: known.row.number })
      if (number === "" && !row.isStopped) row.note("number", "handling_ledger_no_number", "error")
      above = { row, further: [], number, title, parts: partsOf(row), assisting: helpersOf(row) }
      items.push(above)
      if (known || number === "") continue
      inSheet.set(keyInSheet, above)
      inFile.set(keyInFile, above)
    }
  }
  return items.filter(isWhole)
}

/** Whether no row of an item is stopped. Otherwise all of them are, so that no item lacks a unit in silence. */
export function isWhole({ row, further }: LedgerItem): boolean {
  const stopped = [row, ...further].find(({ isStopped }) => isStopped)
  for (const other of stopped ? [row, ...further] : [])
    if (!other.isStopped) other.note(null, "handling_ledger_with_row", "error", { row: stopped?.number ?? 0 })
  return !stopped
}
