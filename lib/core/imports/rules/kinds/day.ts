import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { leadingDatePart } from "@/lib/kernel/when/date-order"
import { dayAfter, daysBetween, realDay } from "@/lib/kernel/when/days"
import { plainWhen } from "@/lib/kernel/when/plain"
import type { CellAt, Kind } from "../../schema/list"
import type { Doubt } from "../../schema/preview"
import { plainOptions } from "../doubts"

/** `near`: a day around which those of the list lie, such as an event's first. With it, a missing year is assumed instead of asked. */
export type DayContext = { readonly today: string; readonly when: WhenReader; readonly near?: string }
type At = CellAt<DayContext>

/**
 * `after`: the field whose day it follows. `edge`: which day a month or a quarter stands for. `isDeadline`: it may be worded as one
 * (6月底前完成), or be the end of a range.
 */
export type DayRules = { readonly after?: string; readonly edge: "first" | "last"; readonly isDeadline?: true }

/** `date` "end": the last of its month. */
type Parts = { readonly year: number | null; readonly month: number; readonly date: number | "end" }

const YEAR = "(?:(20\\d\\d)(?:年度?|[./-](?=\\d)|$))?"
const SPAN = new RegExp(
  `^(?:[今本当]年(?=\\d|[上下第]))?${YEAR}(?:(?<month>\\d{1,2})(?:月份?(?<third>[上中下]旬)?|(?<=\\d{4}\\D\\d{1,2}))|第?(?<quarter>[1-4一二三四])季度|(?<half>[上下])半年|(?<whole>(?:[全今本当]?年度?)?))(?<end>[底末内])?$`,
  "u",
)
const AS_DEADLINE =
  /^(?:计划|力争|确保|预计|截[至止]到?)?[于在]?|(?:[之以]?前|止)?(?:全面|全部|基本)?(?:完成|办结|完工|到位)?[。.]?$/gu
/** A spreadsheet drops the zero of 3.10 and of 2026.10. */
const LOST_ZERO = /^(?:\d{1,2}\.[1-3]|20\d\d\.1)$/

export const DATE_ORDER: Doubt = {
  key: "date_order",
  code: "date_order",
  options: plainOptions("monthFirst", "dateFirst"),
}

/** A month, a quarter or a year, as its first or last day. */
function spanOf(text: string, edge: DayRules["edge"]): Parts | null {
  const found = text === "" ? null : SPAN.exec(text)
  if (!found?.groups) return null
  const { month, third, quarter, half, whole, end } = found.groups
  if (whole === "" && !found[1]) return null
  const ordinal = quarter ? Number(quarter) || "一二三四".indexOf(quarter) + 1 : 0
  const last = month ? Number(month) : quarter ? ordinal * 3 : half === "上" ? 6 : 12
  const year = found[1] ? Number(found[1]) : null
  const tenth = third ? "上中下".indexOf(third.charAt(0)) : -1
  if (edge === "last" || (end && end !== "内"))
    return { year, month: last, date: tenth === 0 || tenth === 1 ? 10 * (tenth + 1) : "end" }
  return month ? { year, month: last, date: Math.max(0, tenth) * 10 + 1 } : null
}

function partsOf(text: string, at: At, rules: DayRules): Parts | null {
  const span = spanOf(text.replace(/\s/g, ""), rules.edge)
  if (span) return span
  const { days = [], weekday } = at.context.when(text === at.text ? at.cell : text, "day") ?? {}
  const [{ part } = { part: null }, second] = days
  if (part && !second && weekday === null && part.kind !== "date") {
    if (part.kind !== "open")
      return { year: part.kind === "full" ? part.year : null, month: part.month, date: part.date }
    const { first, second: other, year } = part
    const usual = leadingDatePart()
    const doubt = usual ? { ...DATE_ORDER, assumed: `${usual}First` } : DATE_ORDER
    const isMonthFirst = first > 12 ? false : other > 12 || first === other || at.ask(doubt) !== "dateFirst"
    return { year, month: isMonthFirst ? first : other, date: isMonthFirst ? other : first }
  }
  const range = rules.isDeadline
    ? /^(.{1,20}?)(?:至|到|-{1,2}|~)((?:20\d\d\D)?[^-]{1,20})$/u.exec(text.replace(/\s/g, ""))
    : null
  const [, from = "", to = ""] = range ?? []
  const start = range && partsOf(/(?:^|年)\d{1,2}$/.test(from) ? `${from}月` : from, at, { edge: "first" })
  const end = start && partsOf(to, at, { edge: "last" })
  return end && { ...end, year: end.year ?? (start.year && start.year + (end.month < start.month ? 1 : 0)) }
}

function dayIn({ month, date }: Parts, year: number): string | null {
  if (date !== "end") return realDay(year, month, date)
  const next = month >= 1 && month <= 12 && realDay(month === 12 ? year + 1 : year, (month % 12) + 1, 1)
  return next ? dayAfter(next, -1) : null
}

/** The year that the first of these texts with a year names. A text with several names none. */
function yearAbove(texts: readonly string[]): number | null {
  for (const text of texts) {
    const [year, other] = new Set(plainWhen(text.slice(0, 100)).match(/(?<![\d.])20\d\d(?![\d万元项号])/gu))
    if (year) return other ? null : Number(year)
  }
  return null
}
const yearsAbove = new WeakMap<readonly string[], number | null>()

/** The day of a meeting that a title names, from which its deadlines run. */
function dayAbove(texts: readonly string[]): string | null {
  const title = texts.find(
    (text) => /会/u.test(text) && !/[:：]|截[至止]/u.test(text) && /20\d\d年\d{1,2}月\d{1,2}日/u.test(text),
  )
  const [, year = 0, month = 0, date = 0] = /(20\d\d)年(\d{1,2})月(\d{1,2})日/u.exec(title ?? "")?.map(Number) ?? []
  return title ? realDay(year, month, date) : null
}

function titleYear({ above }: At): number | null {
  if (!yearsAbove.has(above)) yearsAbove.set(above, yearAbove(above))
  return yearsAbove.get(above) ?? null
}

/** The year of a day that has none: that of the day which it follows, or of the title. Otherwise it is asked. */
function yearOf(parts: Parts, at: At, { after = "", isDeadline }: DayRules): number | undefined {
  const titled = titleYear(at)
  const start = at.earlier[after] ?? (isDeadline ? dayAbove(at.above) : null)
  const around = (year: number, id: (step: number) => number) =>
    [-1, 0, 1].map((step) => ({ id: String(id(step)), label: String(year + step) }))
  if (typeof start === "string") {
    const same = Number(start.slice(0, 4))
    const next = (dayIn(parts, same) ?? start) >= start ? same : same + 1
    if (next > same && daysBetween(start, dayIn(parts, next) ?? start) > 270) at.warn("day_next_year")
    if (titled === null || titled <= next) return next
    const doubt = { key: "year_rivals", code: "year_rivals", data: { year: String(titled) }, lasting: [] }
    const answer = at.ask({ ...doubt, options: plainOptions("byTitle", "byRow") })
    return answer === undefined ? undefined : answer === "byTitle" ? titled : next
  }
  if (titled !== null) {
    const options = around(titled, (step) => titled + step)
    return Number(at.ask({ key: `year:${titled}`, code: "title_year", options, assumed: String(titled), lasting: [] }))
  }
  const { near } = at.context
  if (near !== undefined) {
    const middle = Number(near.slice(0, 4))
    const options = [...plainOptions("nearestYear"), ...around(middle, (step) => middle + step)]
    const doubt = { key: "near_year", code: "near_year", data: { day: { day: near } }, options, lasting: [] }
    const distance = (year: number): number => Math.abs(daysBetween(near, dayIn(parts, year) ?? "1900-01-01"))
    const chosen = Number(at.ask({ ...doubt, assumed: "nearestYear" }))
    return chosen || [middle, middle + 1, middle - 1].sort((a, b) => distance(a) - distance(b))[0]
  }
  const present = Number(at.context.today.slice(0, 4))
  const answer = at.ask({ key: "year", code: "year", options: around(present, (step) => step), lasting: ["0"] })
  return answer === undefined ? undefined : present + Number(answer)
}

/** The text of a day as it was meant: 3.1 may be 3.10. Undefined while that question is open. */
export function withLostZero(
  text: string,
  { cell, field, ask }: Pick<At, "cell" | "field" | "ask">,
): string | undefined {
  if (!LOST_ZERO.test(text) || text === "2.3") return text
  if (leadingDatePart() === "date" && !text.endsWith(".1")) return text
  const doubt = { key: `lost_zero:${field}`, code: "lost_zero", data: { value: text }, lasting: [] }
  const likely = typeof cell === "string" ? "withoutZero" : undefined
  const answer = ask({ ...doubt, options: plainOptions("withoutZero", "withZero"), likely })
  return answer && (answer === "withZero" ? `${text}0` : text)
}

/** 12 or 12日. */
export const isDateAlone = (text: string): boolean => /^(?:0?[1-9]|[12]\d|3[01]) ?[日号]?$/u.test(text)

/** The month that the first of these texts with a month names, with its year if it has one. Several months are none. */
export function monthAbove(texts: readonly string[]): { year: string; month: number } | null {
  for (const written of texts.filter((text) => !/(?:填[表报]|制表|打印)(?:日期|时间)|更新/u.test(text))) {
    const text = plainWhen(written.slice(0, 100)).replace(/\s/g, "")
    const [found, other] = text.matchAll(/(20\d\d年)?(?<!\d)(1[0-2]|0?[1-9])月(?!\d{1,2}[日号])/gu)
    if (found)
      return other || /\d[至到~、-]\d{1,2}月/u.test(text) ? null : { year: found[1] ?? "", month: Number(found[2]) }
  }
  return null
}

/** A date alone has the month of its group, its title or its sheet. As a deadline, 15日 would be a period. */
function withMonth(text: string, at: At, { edge, isDeadline }: DayRules): string {
  if (edge === "last" || isDeadline || !isDateAlone(text)) return text
  const date = `${Number.parseInt(text, 10)}日`
  if (at.isTrial) return /[日号]|时间|da(?:te|y)/iu.test(at.heading + text) ? `2024年1月${date}` : text
  const titled = monthAbove(at.above)
  if (!titled) return text
  const { year, month } = titled
  const options = [month - 1, month, month + 1]
    .filter((each) => each >= 1 && each <= 12)
    .map((each) => ({ id: String(each), label: String(each) }))
  const doubt = { key: `month:${year}${month}`, code: "title_month", options, assumed: String(month), lasting: [] }
  return `${year}${at.ask(doubt)}月${date}`
}

/** The ISO day of a cell. Null when it holds none. Undefined while a question is open. */
export function readDay(at: At, rules: DayRules): string | null | undefined {
  let written = typeof at.cell === "number" ? at.text : plainWhen(at.text)
  if (rules.isDeadline) written = written.replace(AS_DEADLINE, "")
  const text = withLostZero(withMonth(written, at, rules), at)
  if (text === undefined) return undefined
  // One answer holds for a whole column, in which 6.3 may stand beside 5.20.
  if (text === `${written}0` && !at.isTrial) at.warn("zero_added", { value: written })
  const isNextYear = /^[明次]年/u.test(text)
  const parts = partsOf(isNextYear ? text.replace(/^[明次]年(?=[\d上下第一二三四])|^[明次]/u, "") : text, at, rules)
  // A leap year has every day that any year has.
  if (!parts || !dayIn(parts, 2024)) return null
  // 明年 counts from the year of the row or the title, in which its last day lies.
  const from = parts.year ?? yearOf(isNextYear ? { year: null, month: 12, date: 31 } : parts, at, rules)
  if (from === undefined) return undefined
  const year = isNextYear ? from + 1 : from
  if (rules.isDeadline && parts.year !== null && year < (titleYear(at) ?? year))
    at.warn("day_before_title", { year: String(titleYear(at)) })
  const day = year >= 1990 && year <= 2200 ? dayIn(parts, year) : null
  if (day !== null) at.show({ day })
  return day
}

/** A day, past or to come. */
export const anyDay = (rules: DayRules): Kind<string, DayContext> => ({
  holds: "a day",
  read(at) {
    const day = readDay(at, rules)
    return day === null ? at.fail("day_unreadable", { value: at.text.slice(0, 40) }) : day
  },
})

/** A day on which something has happened. */
export const pastDay = (rules: DayRules): Kind<string, DayContext> => ({
  holds: "a day that has come",
  read(at) {
    const day = anyDay(rules).read(at)
    // The fit of a column is tried with any year.
    return day !== undefined && day > at.context.today && !at.isTrial ? at.fail("day_ahead", { value: at.text }) : day
  },
})
