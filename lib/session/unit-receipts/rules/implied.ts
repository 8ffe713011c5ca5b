import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { joinKept } from "@/lib/core/imports/rules/kept"
import { whichValue } from "@/lib/core/imports/rules/kinds/choice"
import type { Option } from "@/lib/core/imports/schema/preview"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { ANSWERS } from "@/lib/core/presence/schema"
import { enumerated } from "@/lib/kernel/listed"
import { saysNone } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { NO_NIGHTS } from "../schema"
import type { ReceiptRow } from "./list"
import type { Substitute } from "./remarks"
import { readReplyCell } from "./reply-cells"

// What a unit's own form says without a column for it.

type Texts = Readonly<Record<string, string>>

const AWAY = /[请病事公]假|[不未无][能法]?(?:参[加会]|出席|到会)|缺席|出差|外出|住院|委托|[代替]会/u
const FOR_A_PART = /[上下]午|[\d一二三四五六七八九十][日号天次]|半天|[开闭]幕/u
const COMES_OR_NOT = { values: ["ATTEND", "LEAVE"], words: "unitReceipts.values", label: "unitReceipts.fields.answer" }

/** The answer of a row in a form that only lists people. Without one, the row waits or has not answered. */
export function impliedAnswer(row: ReceiptRow, given: Texts, cannotAsk: boolean, substitute?: Substitute): Texts {
  const { reason, substituteName } = given
  const { annotation } = splitAnnotation(row.values.name ?? "")
  const remark = AWAY.test(annotation) ? annotation : (given.remark ?? "")
  if (substituteName || (substitute && !FOR_A_PART.test(remark))) return { answer: "SUBSTITUTE" }
  if (reason) return { answer: "LEAVE" }
  if (substitute || AWAY.test(remark)) {
    const read = readReplyCell("answer", remark, new Map())
    if (read) return read
    const choices = { ...COMES_OR_NOT, ...(substitute && { values: ANSWERS }) }
    const answer = row.ask("remark", { ...whichValue(choices, remark.slice(0, 80)), lasting: [] })
    return answer === undefined ? {} : { answer, ...(answer === "LEAVE" && { reason: remark }) }
  }
  const doubt = { key: "all_attend", code: "all_attend", options: plainOptions("yes", "no"), lasting: [] }
  const answer = row.ask("answer", { ...doubt, ...(cannotAsk && { assumed: "yes" }) }, row.values.name)
  return answer === "yes" ? { answer: "ATTEND" } : {}
}

const dateIn = (text: string): number =>
  Number(/(\d{1,2}) ?[日号]/u.exec(text)?.[1] ?? /\d[./-](\d{1,2})(?![\d./-])/.exec(text)?.[1])

/** A reply holds an arrival and a number of nights. So the ticked days are kept too, and a row is marked where they say more. */
export function impliedNights(row: ReceiptRow, given: Texts): Texts {
  const days = row.values.tickedNights
  if (!days) return {}
  const [first] = days
  if (first === undefined) return { nights: given.nights ?? NO_NIGHTS }
  const { arrival: written = "", nights = String(days.length) } = given
  const arrival = /[日号]|\d[./-]\d/u.test(written) ? written : `${first} ${written}`.trim()
  const dates = days.map(dateIn)
  const hasGap = dates.slice(1).some((date, at) => (date === 1 ? (dates[at] ?? 0) < 28 : date - 1 !== dates[at]))
  const text = enumerated(days)
  if (hasGap || dateIn(arrival) !== dates[0] || Number(nights) !== days.length)
    row.note("nights", "reply_nights_differ", "warning", { days: text, arrival, nights })
  row.kept = joinKept(row.kept, [{ heading: "住宿日期", text }])
  row.show("nights", [nights])
  row.show("arrival", [arrival])
  return { nights, arrival }
}

const HOW_MANY_NIGHTS = {
  key: "stay_nights",
  code: "stay_nights",
  options: [..."1234567"].map((id): Option => ({ id, label: id })).concat(plainOptions("later")),
  lasting: [],
}

const OF_BEDS = /住宿|入住|住会|房型|房间|[单标套人]间/u

/** A form without a column for nights may still ask for a bed, as by a tick under 住宿/单间. */
const asksForBed = (row: ReceiptRow): boolean =>
  !(["nights", "stays", "tickedNights"] as const).some((field) => row.hasColumn(field)) &&
  row.kept.some(
    ({ heading, text }) =>
      OF_BEDS.test(heading) && !/不住/u.test(heading + text) && !saysNone(text) && yesOrNo(text, "needed") !== false,
  )

/** The nights of a row that says no more than whether a bed is needed. */
export function nightsOfStay(row: ReceiptRow, given: Texts, cannotAsk: boolean): Texts {
  const { stays, name } = row.values
  if (!(stays || asksForBed(row)) || given.nights !== undefined || given.answer === "LEAVE") return {}
  const doubt = { ...HOW_MANY_NIGHTS, ...(cannotAsk && { assumed: "later" }) }
  const nights = stays?.nights ?? row.ask("stays", doubt, name)
  if (nights === "later") row.note("stays", "reply_nights_open", "warning")
  if (nights === undefined || nights === "later") return {}
  row.show("nights", [nights])
  return { nights }
}
