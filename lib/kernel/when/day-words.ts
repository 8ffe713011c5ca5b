import { numberOf } from "../chinese-number"
import { type Cursor, sticky } from "./cursor"
import { FESTIVAL_WORDS, FESTIVALS, type Festival } from "./festival-names"
import { WORD_END } from "./time-words"
import type { DayPart } from "./tokens"

/** 2027年, or 明年 as years from today. */
export type YearWords = { readonly year: number } | { readonly ahead: number }
/** 3月, 下个月 as months from today, or the last month of a quarter that is counted from today's. */
export type MonthWords =
  | { readonly month: number; readonly year: YearWords | null }
  | { readonly ahead: number }
  | { readonly quartersAhead: number }

/** 第一个周五. `nth` is -1 for the last; `weekday` 0 is Sunday. */
type NthWeekday = { readonly nth: number; readonly weekday: number }

/** A day as people name it, before it is looked up in a calendar. */
export type DayWords =
  /** `loose`: two numbers that need not be a date (3.1, 1/11). */
  | { readonly kind: "date"; readonly part: DayPart; readonly loose: boolean }
  | { readonly kind: "near"; readonly days: number }
  /** 0 = Sunday. `weeks` from this one; null for the next such day. */
  | { readonly kind: "weekday"; readonly weeks: number | null; readonly weekday: number }
  | { readonly kind: "week"; readonly weeks: number; readonly weekend: boolean }
  | {
      readonly kind: "month"
      readonly month: MonthWords
      /** `whole`: the month, quarter or year is named without a day. */
      readonly date: number | "last" | "whole" | "firstWorking" | "lastWorking" | NthWeekday
    }
  /** No names: whichever comes next (节前). `holiday`: its days off are meant, and not the day itself. */
  | {
      readonly kind: "festival"
      readonly names: readonly Festival[]
      readonly year: YearWords | null
      readonly holiday: boolean
    }
  /** Date 0 is the eve of the month's first day: 除夕. */
  | { readonly kind: "lunar"; readonly month: number; readonly date: number }

const NEAR = sticky("(大前|前|昨|今|明|大后|后)(?:天|日|儿个?|(?<=[昨今明])(?=[早晚晨夜]))")
const NEAR_DAYS = ["大前", "前", "昨", "今", "明", "后", "大后"]
const WHICH = "(上上|下下|上|下|本|这)一?个?"
const aheadOf = (word = ""): number => (word.startsWith("上") ? -word.length : word.startsWith("下") ? word.length : 0)

const WEEK_PREFIX = sticky(`${WHICH}(?:(?:周|星期|礼拜)的?(?=周|星期|礼拜))?`)
const WEEK = sticky("(?:周|星期|礼拜)(末)?")
/** 本周日程 and 下周天气 name no Sunday, and 下周3号 no Wednesday. */
const NO_WEEKDAY = sticky("(?:周|星期|礼拜)(?:日[程常报志期]|天气| ?\\d+[日号点:]| ?\\d\\d| [日天一二三四五六七])")
/** 周一鸣 is a person: a character of given names follows, and ends the word. */
const PERSON = sticky(
  `周[一二三四五六日天][鸣民明平凡帆航诺涵强宝海顺新生山川峰华军伟丹萍梅红波涛龙飞杰林文婷妹毛喜福贵宇翔成](?:${WORD_END}|[的送来打前等和]|同志|主任|代表|委员|负责)`,
)

function weekWords(cursor: Cursor): DayWords | null {
  const prefix = cursor.take(WEEK_PREFIX)
  const weeks = prefix && aheadOf(prefix[1])
  const weekday = cursor.attempt(() => {
    const token = cursor.sees(NO_WEEKDAY) || (!prefix && cursor.sees(PERSON)) ? null : cursor.token()
    return token?.is === "weekday" ? token.weekday : null
  })
  if (weekday !== null) return { kind: "weekday", weeks, weekday }
  const week = cursor.take(WEEK)
  return week && (prefix || week[1]) ? { kind: "week", weeks: weeks ?? 0, weekend: Boolean(week[1]) } : null
}

const YEAR = sticky("(?:((?:19|20)\\d\\d)|(去|今|本|明))年度?的?")
function yearWords(cursor: Cursor): YearWords | null {
  const found = cursor.take(YEAR)
  if (!found) return null
  return found[1] ? { year: Number(found[1]) } : { ahead: found[2] === "去" ? -1 : found[2] === "明" ? 1 : 0 }
}

const MONTH = sticky(`(?:${WHICH}|(\\d{1,2}|元) ?)月份?`)
const QUARTER = sticky(`(?:${WHICH}|第?([1-4一二三四]))季度|([上下])半年`)
const END = sticky("的?[月年]?[底末]|的?最后[1一]天")
const MONTH_END = sticky("月[底末]")
const YEAR_END = sticky("年[底末终]|年(?=内)")
const DATE_OF_MONTH = sticky("的? ?(\\d{1,2})(?:[日号]|(?=[之以]?前))")
const DECADE = sticky("的?([上中下])旬")
const WORKING_DAY = sticky("的?(第1|最后[1一])个工作日")
const NTH = sticky("的?(?:第([1-5])|最后[1一])个")

function nthWeekday(cursor: Cursor): NthWeekday | null {
  const found = cursor.take(NTH)
  const token = found && !cursor.sees(NO_WEEKDAY) ? cursor.token() : null
  return found && token?.is === "weekday" ? { nth: Number(found[1] ?? -1), weekday: token.weekday } : null
}

function dateInMonth(cursor: Cursor): Extract<DayWords, { kind: "month" }>["date"] {
  if (cursor.take(END)) return "last"
  const working = cursor.take(WORKING_DAY)
  if (working) return working[1] === "第1" ? "firstWorking" : "lastWorking"
  const nth = cursor.attempt(() => nthWeekday(cursor))
  if (nth) return nth
  const decade = cursor.take(DECADE)?.[1]
  if (decade) return decade === "上" ? 10 : decade === "中" ? 20 : "last"
  const date = cursor.take(DATE_OF_MONTH)
  return date ? Number(date[1]) : "whole"
}

function monthWords(cursor: Cursor, year: YearWords | null): DayWords | null {
  const [named, which, number] = cursor.take(MONTH) ?? []
  if (named) {
    const month = number ? { month: number === "元" ? 1 : Number(number), year } : { ahead: aheadOf(which) }
    return { kind: "month", month, date: dateInMonth(cursor) }
  }
  const [quarter, whichQuarter, count, half] = cursor.take(QUARTER) ?? []
  if (quarter) {
    const last = half ? (half === "上" ? 6 : 12) : 3 * Number(numberOf(count ?? "1"))
    const month = whichQuarter ? { quartersAhead: aheadOf(whichQuarter) } : { month: last, year }
    return { kind: "month", month, date: cursor.take(END) ? "last" : "whole" }
  }
  if (year) return { kind: "month", month: { month: 12, year }, date: cursor.take(END) ? "last" : "whole" }
  if (cursor.take(MONTH_END)) return { kind: "month", month: { ahead: 0 }, date: "last" }
  return cursor.take(YEAR_END) && { kind: "month", month: { month: 12, year: { ahead: 0 } }, date: "last" }
}

const FESTIVAL = sticky(`${FESTIVALS.map((name) => `(${FESTIVAL_WORDS[name]})`).join("|")}|([节年])(?=[前后])`)
const HOLIDAY = sticky("(?:放假|假期|小?长假)(?:开始|结束)?|收假")

function festivalWords(cursor: Cursor, year: YearWords | null): DayWords | null {
  const [found, ...groups] = cursor.take(FESTIVAL) ?? []
  if (!found) return null
  // 年前 is said of both new years.
  const names = found === "年" ? (["春节", "元旦"] as const) : FESTIVALS.filter((_, at) => groups[at])
  return { kind: "festival", names, year, holiday: cursor.take(HOLIDAY) !== null }
}

const LUNAR_DATE = "初?(\\d{1,2}|(?:[二三]?十|廿)[一二三四五六七八九]?|(?<=初)[一二三四五六七八九])[日号]?"
const LUNAR = sticky(`(?:(?:[农阴]历)?(正|腊)月|[农阴]历(\\d{1,2})月|(大?年)(?=初))${LUNAR_DATE}`)
const LUNAR_FEAST = sticky("(?:农历)?(?:(除夕|大?年三十)|元宵节?)")

function lunarWords(cursor: Cursor): DayWords | null {
  const feast = cursor.take(LUNAR_FEAST)
  if (feast) return { kind: "lunar", month: 1, date: feast[1] ? 0 : 15 }
  const [found, name, month, , date = ""] = cursor.take(LUNAR) ?? []
  return found ? { kind: "lunar", month: name === "腊" ? 12 : Number(month ?? 1), date: Number(numberOf(date)) } : null
}

/** 3号楼 and 5号议案 number things. */
const NUMBERED = sticky(
  "(?:\\d+[-至到])?\\d+ ?(?:号(?:[楼门厅馆车桌座位线院房机码文窗台]|会[议场]|议案|建议|话筒|票箱|通道|前[台排门厅])|日游)",
)
const DAY_SIGN = sticky("[日号]")

function dateWords(cursor: Cursor): DayWords | null {
  if (cursor.sees(NUMBERED)) return null
  const plain = cursor.token()
  if (plain) return plain.is === "day" ? { kind: "date", part: plain.day, loose: false } : null
  const loose = cursor.token("day")
  return loose?.is === "day" ? { kind: "date", part: loose.day, loose: !cursor.take(DAY_SIGN) } : null
}

const ENGLISH_NEAR = sticky("(?:today|(tomorrow))(?![a-z'’])")
const ENGLISH_WEEK = sticky("(?:(last)|this|(next)) ")

/** Today, tomorrow, this Friday. "Next Friday" is the one of next week. */
function englishWords(cursor: Cursor): DayWords | null {
  const near = cursor.take(ENGLISH_NEAR)
  if (near) return { kind: "near", days: near[1] ? 1 : 0 }
  const week = cursor.take(ENGLISH_WEEK)
  const token = week && cursor.token()
  if (!week || token?.is !== "weekday") return null
  return { kind: "weekday", weeks: week[1] ? -1 : week[2] ? 1 : null, weekday: token.weekday }
}

/** Reads the day that is named at the cursor: 1月11日, 明天, 下周的周五, 下个月15号, 1月底, 春节, 正月初八. */
export function dayWordsAt(cursor: Cursor): DayWords | null {
  const near = cursor.take(NEAR)
  if (near) return { kind: "near", days: NEAR_DAYS.indexOf(near[1] ?? "") - NEAR_DAYS.indexOf("今") }
  return (
    cursor.attempt(() => dateWords(cursor)) ??
    cursor.attempt(() => englishWords(cursor)) ??
    cursor.attempt(() => weekWords(cursor)) ??
    cursor.attempt(() => lunarWords(cursor)) ??
    cursor.attempt(() => {
      const year = yearWords(cursor)
      return festivalWords(cursor, year) ?? monthWords(cursor, year)
    })
  )
}
