import type { Holiday } from "@/lib/core/office/schema"
import { numberOf } from "@/lib/kernel/chinese-number"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter, daysOf, isWeekend, weekdayOf } from "@/lib/kernel/when/days"
import { FESTIVAL_WORDS, FESTIVALS, type Festival } from "@/lib/kernel/when/festival-names"
import { festivalDay } from "@/lib/kernel/when/festivals"
import { readWritten } from "@/lib/kernel/when/written"
import type { HolidayNotice } from "../schema"

type Fault = "unreadable" | "weekday" | "count" | "festival" | "worked" | "twice"
export type NoticeRefusal =
  | { readonly code: "holiday_notice_incomplete"; readonly names: readonly string[] }
  | { readonly code: "holiday_notice_wrong"; readonly fault: Fault; readonly words: string; readonly year: string }

const NAME = `(?:${Object.values(FESTIVAL_WORDS).join("|")})`
/** 六、国庆节、中秋节： */
const ITEM = new RegExp(
  `(?:[一二三四五六七八九]、|\\d[、.]|\\([一二三四五六七\\d]\\))?(${NAME}(?:[、和及与]${NAME})*):`,
  "g",
)
const YEAR = /(20\d\d)年(?:部分)?(?:节假日|元旦)/
/** The paragraph on duties and the signature with its date follow the last item. */
const CLOSING = /节假日期间|国务院办公厅/
const SAYS = /^(.+?)(?:(上班)|放假(?:调休|公休)?|补休|调休)(?:共?([\d一二两三四五六七八九十]+)天)?$/
const TOTAL = /^共([\d一二两三四五六七八九十]+)天$/
const NAMES_A_DAY = /[\d一二三四五六七八九十][月日号]/
/** A clause that is no order, or that only explains one. */
const ADVICE = /^(?:鼓励|其中|安排职工)/
/** The lunar date in （农历除夕、周二）. */
const LUNAR = /(?<=[(、,])(?:农历|除夕)[^、,)]*[、,]?/g
/** Days that are worked for a holiday lie within so many days of it. */
const FARTHEST = 31

/** The days of "1月28日（农历除夕、周二）至2月4日（周二）", or why they cannot be read. */
function daysIn(words: string, near: string): readonly string[] | Fault {
  const written = readWritten(
    words
      .replace(LUNAR, "")
      .replace(/[、,]\)/g, ")")
      .replaceAll("()", ""),
    "day",
  )
  const read =
    written && written.spans.length === 0 && !written.half
      ? daysOf(written.days, { near, last: null, first: null })
      : null
  if (!written || !read || "problem" in read || read.days.length === 0) return "unreadable"
  const agrees = written.days.every(({ weekday }, at) => {
    const until = daysOf(written.days.slice(0, at + 1), { near, last: null, first: null })
    return weekday === null || ("days" in until && weekdayOf(until.days.at(-1) ?? near) === weekday)
  })
  return agrees ? read.days : "weekday"
}

/** A holiday that is joined with the weekend (与周末连休), or made up on Monday, takes the weekend in. */
function withWeekend(days: readonly string[], worked: readonly string[]): string[] {
  const all = new Set(days)
  for (const day of all)
    for (const beside of [dayAfter(day, -1), dayAfter(day, 1)])
      if (isWeekend(beside) && !worked.includes(beside)) all.add(beside)
  return [...all]
}

type Item = { readonly name: string; readonly festivals: readonly Festival[]; readonly words: string }

function holidayOf(
  { name, festivals, words }: Item,
  year: number,
): { holiday: Holiday; unused: string[] } | { fault: Fault; words: string } {
  const own = festivals.map((festival) => festivalDay(festival, year) ?? "")
  const near = own[0] || `${year}-07-01`
  const off: string[] = []
  const worked: string[] = []
  const unused: string[] = []
  let total: string | undefined
  for (const sentence of words.split(/[。;]/).filter(Boolean)) {
    if (ADVICE.test(sentence)) {
      unused.push(sentence)
      continue
    }
    // A comma parts clauses after 放假 or 上班, and days elsewhere.
    for (const clause of sentence.split(/(?<=[假休班天]),/)) {
      const [, days, works, count] = SAYS.exec(clause) ?? []
      total = TOTAL.exec(clause)?.[1] ?? (works ? undefined : count) ?? total
      if (!NAMES_A_DAY.test(clause)) continue
      const read = days ? daysIn(days, near) : "unreadable"
      if (typeof read === "string") return { fault: read, words: clause }
      ;(works ? worked : off).push(...read)
    }
  }
  const wrong = (fault: Fault) => ({ fault, words: `${name}:${words}` })
  const isFar = (day: string): boolean => day < dayAfter(near, -FARTHEST) || day > dayAfter(near, FARTHEST)
  if (!own.every((day) => off.includes(day)) || off.some(isFar) || off.length > FARTHEST) return wrong("festival")
  if (worked.some((day) => !isWeekend(day) || off.includes(day) || isFar(day))) return wrong("worked")
  const days = /连休|补休/.test(words) ? withWeekend(off, worked) : [...new Set(off)]
  if (total && ![off.length, days.length].includes(Number(numberOf(total)))) return wrong("count")
  return { holiday: { name, off: days.sort(), worked: [...new Set(worked)].sort() }, unused }
}

function noticeFor(items: readonly Item[], year: number): Outcome<HolidayNotice, NoticeRefusal> {
  const holidays: Holiday[] = []
  const unused: string[] = []
  for (const item of items) {
    const repeated = items
      .slice(0, holidays.length)
      .some(({ festivals }) => festivals.some((name) => item.festivals.includes(name)))
    const read = repeated ? { fault: "twice" as const, words: item.name } : holidayOf(item, year)
    if ("fault" in read)
      return refuse({
        code: "holiday_notice_wrong",
        fault: read.fault,
        words: read.words.slice(0, 120),
        year: String(year),
      })
    holidays.push(read.holiday)
    unused.push(...read.unused)
  }
  return accept({ year, holidays, unused })
}

/**
 * Reads 国务院办公厅关于某年部分节假日安排的通知 as it is copied from a page or a paper. Every weekday and total in it is checked, and each
 * holiday has to hold its festival. Without its heading, the year is the one from `thisYear` on in which all of that holds.
 */
export function readHolidayNotice(pasted: string, thisYear: number): Outcome<HolidayNotice, NoticeRefusal> {
  // Lines may break anywhere, and an item may lack its full stop.
  const text = pasted
    .normalize("NFKC")
    .replace(/(?<=上班)\s+(?=\d+月)/g, "。")
    .replace(/[\s\p{Cf}]/gu, "")
  const heads = [...text.matchAll(ITEM)]
  const items = heads.map(({ 0: head, 1: names = "", index }, at): Item => {
    const festivals = FESTIVALS.filter((name) => new RegExp(FESTIVAL_WORDS[name]).test(names))
    const [words = ""] = text.slice(index + head.length, heads[at + 1]?.index).split(CLOSING)
    return { name: festivals.length === 1 ? (festivals[0] ?? names) : names.slice(0, 40), festivals, words }
  })
  const names = FESTIVALS.filter((name) => !items.some(({ festivals }) => festivals.includes(name)))
  if (names.length > 0) return refuse({ code: "holiday_notice_incomplete", names })
  const named = YEAR.exec(text)?.[1]
  if (named) return noticeFor(items, Number(named))
  const next = noticeFor(items, thisYear + 1)
  const present = next.ok ? next : noticeFor(items, thisYear)
  return present.ok ? present : next
}
