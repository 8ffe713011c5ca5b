import { leadingDatePart } from "./date-order"
import { LONGEST_WHEN } from "./spelling"

/** The part of the day that stands beside a clock time. `night` is the time after midnight (凌晨). */
export type Half = "night" | "morning" | "noon" | "afternoon" | "evening" | "am" | "pm"

/** A day as written. `open`: two numbers of which either may be the month (3/5/2026). */
export type DayPart =
  | { kind: "full"; year: number; month: number; date: number }
  | { kind: "short"; month: number; date: number }
  | { kind: "date"; date: number }
  | { kind: "open"; first: number; second: number; year: number }

export type Token =
  | { is: "day"; day: DayPart }
  | { is: "weekday"; weekday: number }
  | { is: "half"; half: Half }
  | { is: "clock"; hour: number; minute: number }
  | { is: "offset"; minutes: number }
  | { is: "remark"; text: string }
  | { is: "next" | "nextAfter" | "to" | "and" | "allDay" | "iso" }

/** What a cell is meant to hold: 3.5 is a day in one column and a time in another. */
export type Role = "day" | "clock"

type Match = RegExpExecArray
type Rule = readonly [pattern: RegExp, make: (found: Match) => Token | null]

const MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec"
/** The rest of a month's name, so that "3 decks" and "2 markers" are no dates. */
const MONTH_END = "(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?(?![a-z])"
const WEEKDAYS = "sun|mon|tue|wed|thu|fri|sat"
const n = (found: Match, group: number): number => Number(found[group])
const monthOf = (word: string | undefined): number =>
  MONTHS.split("|").indexOf((word ?? "").slice(0, 3).toLowerCase()) + 1
const century = (year: number): number => (year < 100 ? 2000 + year : year)
const full = (year: number, month: number, date: number): Token => ({
  is: "day",
  day: { kind: "full", year: century(year), month, date },
})
const short = (month: number, date: number): Token => ({ is: "day", day: { kind: "short", month, date } })
const open = (first: number, second: number, year: number): Token => ({
  is: "day",
  day: { kind: "open", first, second, year: century(year) },
})
/** 3/5 in the country's order, unless only the other order gives a day. */
function numericShort(first: number, second: number): Token {
  const leading = leadingDatePart()
  const isDateFirst = leading !== null && second <= 12 && (leading === "date" || first > 12)
  return isDateFirst ? short(second, first) : short(first, second)
}
const half = (name: Half) => (): Token => ({ is: "half", half: name })
const sign = (is: "next" | "nextAfter" | "to" | "and" | "allDay" | "iso") => (): Token => ({ is })
const rule = (pattern: string, make: Rule[1]): Rule => [new RegExp(pattern, "iy"), make]

/** 0 = Sunday. */
const weekdayFrom = (word: string): number => {
  const chinese = "日一二三四五六".indexOf(word === "天" || word === "七" || word === "7" ? "日" : word)
  if (chinese >= 0) return chinese
  return /\d/.test(word) ? Number(word) : WEEKDAYS.split("|").indexOf(word.slice(0, 3).toLowerCase())
}

/** Forms that can be nothing else. */
const PLAIN: readonly Rule[] = [
  rule("((?:19|20)\\d{2})\\s*[-/.年]\\s*(?:(\\d{1,2})|元)\\s*[-/.月]\\s*(\\d{1,2})(?!\\d)\\s*[日号]?", (m) =>
    full(n(m, 1), Number(m[2] ?? 1), n(m, 3)),
  ),
  rule("((?:19|20)\\d{2})(\\d{2})(\\d{2})(?!\\d)", (m) => full(n(m, 1), n(m, 2), n(m, 3))),
  rule("(\\d{2})\\s*年\\s*(\\d{1,2})\\s*月\\s*(\\d{1,2})(?!\\d)\\s*[日号]?", (m) => full(n(m, 1), n(m, 2), n(m, 3))),
  rule("(?:(\\d{1,2})|元)\\s*月\\s*(?:份\\s*)?(\\d{1,2})(?!\\d|\\s*[:点时])\\s*[日号]?", (m) =>
    short(Number(m[1] ?? 1), n(m, 2)),
  ),
  rule("(\\d{1,2})\\s*([/.-])\\s*(\\d{1,2})\\s*\\2\\s*(\\d{4})(?!\\d)", (m) => open(n(m, 1), n(m, 3), n(m, 4))),
  rule(`(\\d{1,2})-(${MONTHS})[a-z]*-(\\d{4}|\\d{2})(?!\\d)`, (m) => full(n(m, 3), monthOf(m[2]), n(m, 1))),
  rule(`(\\d{1,2})-(${MONTHS})(?![a-z-])`, (m) => short(monthOf(m[2]), n(m, 1))),
  rule(`(\\d{1,2})(?:st|nd|rd|th)?(?:\\.? | of )?(${MONTHS})${MONTH_END}\\.?(?:,? (\\d{4})(?!\\d))?`, (m) =>
    m[3] ? full(n(m, 3), monthOf(m[2]), n(m, 1)) : short(monthOf(m[2]), n(m, 1)),
  ),
  rule(`(${MONTHS})${MONTH_END}\\.? (\\d{1,2})(?:st|nd|rd|th)?(?![\\d:])(?:,? (\\d{4})(?!\\d))?`, (m) =>
    m[3] ? full(n(m, 3), monthOf(m[1]), n(m, 2)) : short(monthOf(m[1]), n(m, 2)),
  ),
  rule("(\\d{1,2})\\s*[日号]", (m) => ({ is: "day", day: { kind: "date", date: n(m, 1) } })),
  rule("(?:星期|礼拜|周)\\s*([日天一二三四五六七1-7])", (m) => ({ is: "weekday", weekday: weekdayFrom(m[1] ?? "") })),
  rule(`(${WEEKDAYS})(?:day|sday|nesday|rsday|urday|s|rs|r)?\\b\\.?`, (m) => ({
    is: "weekday",
    weekday: weekdayFrom(m[1] ?? ""),
  })),
  rule("次日|第二天(?! ?\\(?(?:\\d{4} ?年 ?)?\\d{1,2} ?月)|翌日|隔日|隔天|[次翌](?=[晨早])", sign("next")),
  rule("\\+1(?!\\d)\\s*[天日d]?", sign("nextAfter")),
  rule("全天(?:事件)?|全日|整天|一整天|all[ -]?day", sign("allDay")),
  rule("凌晨|拂晓|黎明", half("night")),
  rule("清晨|早晨|早上|早间|清早|上午|早|晨", half("morning")),
  rule("中午|正午|午间", half("noon")),
  rule("下午|午后", half("afternoon")),
  rule("傍晚|晚上|晚间|夜间|夜里|夜晚|当晚|今晚|深夜|半夜|午夜|晚|夜", half("evening")),
  rule("a\\.?m\\.?(?![a-z])", half("am")),
  rule("p\\.?m\\.?(?![a-z])", half("pm")),
  rule("(?:gmt|utc) ?([+-])(\\d{1,2})(?::?(\\d{2}))?(?!\\d)", (m) => ({
    is: "offset",
    minutes: (m[1] === "-" ? -1 : 1) * (n(m, 2) * 60 + Number(m[3] ?? 0)),
  })),
  rule("(?:12(?:[:.]00)? ?)?(?:noon|midday)(?![a-z])", () => clock(12, 0)),
  rule("(?:12(?:[:.]00)? ?)?midnight(?![a-z])", () => clock(24, 0)),
  rule("t(?=\\d)", sign("iso")),
  rule("(\\d{1,2}) ?: ?(\\d{2})(?::(\\d{2})(?:\\.\\d+)?)?(?![\\d:])", (m) =>
    clock(n(m, 1), n(m, 2), Number(m[3] ?? 0)),
  ),
  rule(
    "(\\d{1,2})\\s*[点时h](?!间)钟?\\s*(?:(半(?![数天年])|整(?![理改顿合治个])|正(?![式常在])|[13]刻|\\d{2}(?!\\d)|\\d(?=\\s*分))(?:(?<=\\d)\\s*分(?!钟))?)?",
    (m) => clock(n(m, 1), minutesOf(m[2] ?? "0")),
  ),
]

/** Words beside a time that do not change it. 约9:00 is read as 9:00, and told. */
const FILLERS: readonly Rule[] = [
  rule("约|大约|左右|前后|暂定|预计|拟定?于?", (m) => ({ is: "remark", text: m[0] })),
  rule("第\\s*[一二三四五六七八九十\\d]+\\s*[天日]", () => null),
  rule("day \\d{1,2}(?: ?[:-]|(?![\\d/.]))", () => null),
  rule("(?:会议)?(?:日期|时间) ?:", () => null),
  rule(
    "准时|正式|开始|召开|开会|开幕|举行|报到|结束|散会|闭幕|每天|每日|当天|当日|同日|北京时间|共 ?\\d+ ?天",
    () => null,
  ),
  rule("\\b(?:at|on|from|the|of)\\b", () => null),
]

const JOINS: readonly Rule[] = [
  rule("-|至|到|\\b(?:to|until|till)\\b", sign("to")),
  rule("[、,;/&|]|和|及|与|\\band\\b", sign("and")),
]

const DATE_BEFORE_DATE = rule("(\\d{1,2})(?=\\s*(?:[-、,]|至|到|和)\\s*\\d{1,2}\\s*[日号])", (m) => ({
  is: "day",
  day: { kind: "date", date: n(m, 1) },
}))
/** 26.3.5 and 3/5/26; where both readings are possible, neither is taken unless the country puts the year last. */
const SHORT_YEAR = rule("(\\d{1,2})([/.-])(\\d{1,2})\\2(\\d{1,2})(?![\\d:])", (m) => {
  const first = n(m, 1)
  const last = n(m, 4)
  if (leadingDatePart() !== null && m[4]?.length === 2) return open(first, n(m, 3), last)
  const yearFirst = first >= 20
  const yearLast = last >= 20
  if (yearFirst === yearLast) return { is: "remark", text: UNREAD }
  return yearFirst ? full(first, n(m, 3), last) : open(first, n(m, 3), last)
})
const MONTH_AND_DATE = rule("(\\d{1,2}) ?[/.-] ?(\\d{1,2})(?![\\d:])", (m) => numericShort(n(m, 1), n(m, 2)))
/** "Monday 23/01": behind a weekday, a number above 12 is the day of the month in every country. */
const DATE_BEHIND_WEEKDAY = rule("(1[3-9]|[23]\\d)[/.](0?[1-9]|1[0-2])(?![\\d:/.])", (m) => short(n(m, 2), n(m, 1)))
/** 3/5 14:00 in a column of times. */
const DATE_BEFORE_CLOCK = rule("(\\d{1,2})/(\\d{1,2})(?= [^:]*\\d:\\d{2})", (m) => numericShort(n(m, 1), n(m, 2)))
const DATE_ALONE = rule("(\\d{1,2})(?![\\d:.])", (m) => ({ is: "day", day: { kind: "date", date: n(m, 1) } }))

const DOTTED_CLOCK = rule("(\\d{1,2})\\.(\\d{2})(?![\\d.])", (m) => clock(n(m, 1), n(m, 2)))
const CLOSED_CLOCK = rule("(\\d{1,2})(\\d{2})(?![\\d.:])", (m) => clock(n(m, 1), n(m, 2)))
const HOUR = rule("(\\d{1,2})(?![\\d:.])", (m) => clock(n(m, 1), 0))

/** 9:00起 is a start; 3月5日起 is more than one day. */
const FROM_THEN_ON = rule("起|止", () => null)
const OFFSET = rule("(z)|([+-])(\\d{2}):?(\\d{2})(?!\\d)", (m) => ({
  is: "offset",
  minutes: m[1] ? 0 : (m[2] === "-" ? -1 : 1) * (n(m, 3) * 60 + n(m, 4)),
}))

const UNREAD = "\u0000"
const minutesOf = (word: string): number =>
  word === "半" ? 30 : /[整正]/.test(word) ? 0 : word.endsWith("刻") ? Number(word[0]) * 15 : Number(word)

/** Seconds are rounded: programs write 8:29:59 for half past eight. */
function clock(hour: number, minute: number, seconds = 0): Token {
  if (hour > 24 || minute > 59 || seconds > 59) return { is: "remark", text: UNREAD }
  const total = hour * 60 + minute + Math.round(seconds / 60)
  return { is: "clock", hour: Math.floor(total / 60), minute: total % 60 }
}

/** The forms that are possible at this place only because of what stands before it. */
function looseRules(role: Role, tokens: readonly Token[], rest: string): readonly Rule[] {
  const last = tokens.filter(({ is }) => is !== "weekday" && is !== "remark").at(-1)?.is
  const has = (is: Token["is"]): boolean => tokens.some((token) => token.is === is)
  if (role === "day" && !has("clock")) {
    if (last === undefined)
      return [DATE_BEFORE_DATE, SHORT_YEAR, ...(has("weekday") ? [DATE_BEHIND_WEEKDAY] : []), MONTH_AND_DATE]
    if (has("day") && (last === "to" || last === "and")) return [SHORT_YEAR, MONTH_AND_DATE, DATE_ALONE]
  }
  const hour = last === "to" || last === "half" || last === "next" || /^\d{1,2}(?:-|至|到| ?[ap]\.?m)/i.test(rest)
  const day = role === "clock" && last === undefined ? [DATE_BEFORE_CLOCK] : []
  return [...day, DOTTED_CLOCK, CLOSED_CLOCK, ...(hour ? [HOUR] : [])]
}

/** A time or a day inside brackets counts; other words there are a remark. */
const SAYS_WHEN = /\d\s*[:点时]|\d\s*[月日号]|[上下]午/

function bracket(inside: string, role: Role): Token[] | null {
  const bare = inside.trim()
  if (role === "day" && /^[一二三四五六日]$/.test(bare)) return [{ is: "weekday", weekday: weekdayFrom(bare) }]
  const tokens = tokensOf(bare, role)
  if (tokens) return tokens
  return SAYS_WHEN.test(bare) ? null : [{ is: "remark", text: bare }]
}

/**
 * The words of a day or time, in order. Null when anything in the text is not understood: the rest of a cell is never
 * dropped. Expects text from `plainWhen`.
 */
export function tokensOf(text: string, role: Role): Token[] | null {
  if (text.length > LONGEST_WHEN) return null
  const tokens: Token[] = []
  let at = 0
  while (at < text.length) {
    if (text[at] === " ") {
      at += 1
      continue
    }
    const close = text[at] === "(" || text[at] === "[" || text[at] === "【" ? text.slice(at).search(/[)\]】]/) : -1
    if (close > 0) {
      const inside = bracket(text.slice(at + 1, at + close), role)
      if (!inside) return null
      tokens.push(...inside)
      at += close + 1
      continue
    }
    const afterIso = tokens.at(-1)?.is === "clock" && tokens.some(({ is }) => is === "iso")
    const rules = [
      ...(afterIso ? [OFFSET] : []),
      ...(tokens.at(-1)?.is === "clock" ? [FROM_THEN_ON] : []),
      ...PLAIN,
      ...FILLERS,
      ...looseRules(role, tokens, text.slice(at, at + 8)),
      ...JOINS,
    ]
    const found = firstOf(rules, text, at)
    if (!found) return null
    if (found.token) tokens.push(found.token)
    at = found.end
  }
  return tokens
}

/** What the first rule that matches at this place reads. Null when none matches, or the time cannot exist (25:00). */
function firstOf(rules: readonly Rule[], text: string, at: number): { token: Token | null; end: number } | null {
  for (const [pattern, make] of rules) {
    pattern.lastIndex = at
    const found = pattern.exec(text)
    if (!found) continue
    const token = make(found)
    return token?.is === "remark" && token.text === UNREAD ? null : { token, end: at + found[0].trimEnd().length }
  }
  return null
}

const FORMS = {
  plain: PLAIN,
  /** 3.5 and 26.3.5 as days. */
  day: [SHORT_YEAR, MONTH_AND_DATE],
  /** 3.30 and 3 as clock times. */
  clock: [DOTTED_CLOCK, HOUR],
} as const

/** The day, weekday, part of the day or clock time that begins at this place of running text, in the forms that cells have too. */
export const tokenAt = (text: string, at: number, forms: keyof typeof FORMS = "plain") =>
  firstOf(FORMS[forms], text, at)
