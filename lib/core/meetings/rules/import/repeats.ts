import { saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import { dayAfter, daysOf, weekdayOf } from "@/lib/kernel/when/days"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { MAX_OCCURRENCES } from "../exchange/programme"
import type { RowReader } from "./row-reader"

const ONCE = /^(?:none|never|once|one[- ]off|single|(?:does not|doesn['’]t|no) repeat|不重复|单次|仅?一次|一次性)$/iu

const FREQUENCIES = [
  { words: /^(?:(?:every |on )?weekdays?|每个?工作日)/iu, step: 1, skipsWeekend: true },
  { words: /^(?:daily|(?:every|each) day|每[天日])/iu, step: 1 },
  { words: /^(?:fortnightly|every (?:other|2|two) weeks?|每[两2]周|隔周)/iu, step: 14 },
  { words: /^(?:weekly|(?:every|each) week|每周)/iu, step: 7 },
]
const COUNT = /^(?:for |共|[x×] ?)?(\d{1,3}) ?(?:times|occurrences|sessions|次)?$/iu
const UNTIL = /^(?:until|till|through|to|ends?(?: on)?|直[到至]|截止?[到至]?|[到至]) ?(.+?)止?$/iu

/** The days of a series. Null when its rule or its end is not understood. Without an end of its own, it ends with the event. */
function seriesOf(text: string, first: string, { context, read, sense }: RowReader): string[] | null {
  const frequency = FREQUENCIES.find(({ words }) => words.test(text))
  if (!frequency) return null
  const rest = text.replace(frequency.words, "").replace(/^[\s,，;；(（]+|[)）]$/gu, "")
  const count = Number(COUNT.exec(rest)?.[1] ?? 0)
  const written = read(UNTIL.exec(rest)?.[1], "day")
  const until = written && daysOf(written.days, { ...sense, last: first })
  const last = until && "days" in until ? until.days[0] : rest === "" ? context.endsOn : null
  if (count === 0 && (!last || last < first)) return null
  const days: string[] = []
  for (let day = first; last ? day <= last : days.length < count; day = dayAfter(day, frequency.step)) {
    if (days.length === MAX_OCCURRENCES) return null
    if (!frequency.skipsWeekend || weekdayOf(day) % 6 !== 0) days.push(day)
  }
  return days.length > 0 ? days : null
}

/** The days on which the meeting of a row takes place, by its cell about repetition. What that says is read whole or told. */
export function repeatedDays(row: RowReader, days: readonly string[]): readonly string[] {
  const text = textOf(row.cells.repeats).trim()
  if (text === "" || saysNone(text) || yesOrNo(text) === false || ONCE.test(text)) return days
  const [first, second] = days
  const series = first && !second ? seriesOf(text, first, row) : null
  return series ?? row.tell("repeats_unreadable", "repeats", row.value("repeats")) ?? days
}
