import { numberOf } from "@/lib/kernel/chinese-number"
import { type Cell, isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { daysOf } from "@/lib/kernel/when/days"
import type { Assumption, Occasion } from "../../schema/record"
import { namesOtherBody, occasionNamed } from "../meeting-names"

export type RecordDay = { readonly date: string; readonly assumed: readonly Assumption[] }

/** The first day of a cell. `year`: that of the sheet's title, for a day that has none. */
export function dayIn(cell: Cell | undefined, year: string, when: WhenReader): RecordDay | undefined {
  const days = when(cell, "day")?.days ?? []
  const first = (near: string | null): string | undefined => {
    const read = daysOf(days, { near, last: null, first: null })
    return "days" in read ? read.days[0] : undefined
  }
  const full = first(null)
  if (full) return { date: full, assumed: [] }
  // Every day of a year is nearest to its middle.
  const date = year === "" ? undefined : first(`${year}-07-02`)
  return date?.startsWith(year) ? { date, assumed: ["yearFromTitle"] } : undefined
}

const N = "[\\d一二三四五六七八九十]{1,3}"
const YEAR = "(?:(?:19|20)\\d\\d|二[〇○零O][〇○零O一二三四五六七八九]{2})"
const DAY = new RegExp(
  `(?<![\\d.])((?:${YEAR}[年./-])?(?:${N}月${N}(?![\\d一二三四五六七八九十次届])[日号]?|\\d{1,2}[./-]\\d{1,2}(?![\\d次届])日?))` +
    `(?:[-—~至到、,]+(?:${N}[月./])?${N}(?![\\d一二三四五六七八九十次届])[日号]?)?`,
)
const MONTH = new RegExp(`(?:(${YEAR})年)?(${N})月份?|(?<!\\d)((?:19|20)\\d\\d)[./-](\\d{1,2})(?![\\d./-])`)
const YEARS = new RegExp(`(?<!\\d)${YEAR}(?!\\d)`, "g")

/** The one year that a text names; "" when it names none or several. */
function yearIn(text: string): string {
  const years = new Set([...text.matchAll(YEARS)].map(([year]) => numberOf(year) ?? ""))
  return years.size === 1 ? ([...years][0] ?? "") : ""
}

const withoutEmptyBrackets = (text: string): string =>
  text
    .replace(/\((?:[,\s]|星期.|周.)*\)/g, "")
    .replace(/^[\s,:-]+|(?<![\s,:-])[\s,:-]+$/g, "")
    .replace(/\s+/g, " ")
    .replaceAll("(", "（")
    .replaceAll(")", "）")

/**
 * A heading as the name of a meeting and its day: 常委会第20次会议（1月20日）. `day` is null when the heading has one that cannot
 * be read or lacks its year, undefined when it has none. `monthAndDate` (01-20): of a day that only lacks its year.
 */
export function splitHeading(heading: string, titleYear: string, when: WhenReader) {
  const text = heading.normalize("NFKC").replace(/(?<=[\d年月])\s+(?=[年月日号])|(?<=[年月])\s+(?=\d+\s*[月日号])/g, "")
  const ownYear = yearIn(text)
  const year = ownYear || titleYear
  const month = MONTH.exec(text)
  const found = month?.[3] ? null : DAY.exec(text)
  let day: RecordDay | null | undefined
  if (found) day = dayIn(found[1], year, when) ?? null
  else if (month) {
    const number = Number(numberOf(month[2] ?? month[4] ?? ""))
    const date = `${year}-${String(number).padStart(2, "0")}-01`
    day = year !== "" && number >= 1 && number <= 12 ? { date, assumed: ["yearFromTitle", "monthOnly"] } : null
  }
  if (day && ownYear !== "") day = { ...day, assumed: day.assumed.filter((code) => code !== "yearFromTitle") }
  // A leap year has every day that any year has.
  const monthAndDate = found && year === "" ? dayIn(found[1], "2024", when)?.date.slice(5) : undefined
  return { name: withoutEmptyBrackets(text.replace((found ?? month)?.[0] ?? "", " ")), day, year, monthAndDate }
}

/** What the lines above a table say of all its records. `meeting`: the title without 考勤表. */
export type SheetTitle = {
  readonly year: string
  readonly meeting: string
  readonly category?: Occasion
  readonly day?: RecordDay
}

/** The day on which a sheet was made is not that of its meetings. */
const MADE_ON = /(?:制表|填表|填报|打印|统计|导出|截止|截至)(?:日期|时间)?[:：]?\s*[\d二].*/
const SHEET_WORDS =
  /(?:组成人员|委员|代表)?(?:历次)?(?:会议)?(?:出席|出勤|考勤|到会|签到|参会)(?:会议)?(?:情况)?(?:登记|统计|汇总|记录|一览)?(?:表|簿|册|通报)?$/

/** Reads the title of a sheet from the rows above its headings, or else from its name. */
export function titleOf(above: readonly (readonly Cell[])[], sheet: string, when: WhenReader): SheetTitle {
  const lines = above.flatMap((row) => row.filter((cell) => !isBlank(cell)).map((cell) => textOf(cell).trim()))
  const texts = [...lines.map((line) => line.slice(0, 200).replace(MADE_ON, "")), sheet]
  const named = texts.slice(0, -1).join(" ")
  const year = named.match(YEARS) ? yearIn(named) : yearIn(sheet)
  const headings = texts.map((text) => splitHeading(text, year, when))
  const meetings = headings.map(({ name }) =>
    name
      .replace(/\s|（[^（）]*）$|^会议名称:/g, "")
      .replace(/(?:组成人员|委员|代表)(?:\d{4}年度?)?(?:出席|参加)(?=.*(?:常委会|人代会|大会))/, "\n")
      .replace(/^.*\n|情况(?:登记|统计|汇总|一览)?(?:表|通报)$/g, "")
      .replace(/^\d{4}年度?/, "")
      .replace(SHEET_WORDS, (words) => (/^会议/.test(words) ? "会议" : ""))
      .replace(/(?:组成人员|委员)?(?:\d{4}年度?)?(?:[上下]半年)?(?:组成人员|委员)?$/, ""),
  )
  // 县人大考勤表 names an office, whose meetings may be of any kind.
  const meeting = meetings.find((name) => occasionNamed(name) !== undefined && !/人大$/.test(name)) ?? ""
  const day = headings.find((heading) => heading.day && !heading.day.assumed.includes("monthOnly"))?.day ?? undefined
  return { year, meeting, category: meeting === "" ? undefined : occasionNamed(meeting), day }
}

export type RecordKind = { readonly category: Occasion; readonly assumed: readonly Assumption[] }

/** A name that holds nothing but a number or a time takes its kind from the title. */
export const isBareName = (name: string): boolean =>
  /^[\d〇零一二三四五六七八九十百第届次年度会议例临时上中下午晚天日星期周\s:()（）-]*$/.test(name)

/**
 * The kind of a meeting, from what the column 类别 says, else from its name, else from the title. Where the column says 大会
 * or 常委会会议 and the name says something less, the name counts.
 */
export function kindOfMeeting(stated: string, name: string, title: SheetTitle): RecordKind | undefined {
  const named = occasionNamed(name)
  if (stated === "") {
    if (title.category === "committee" && named === "plenary")
      return { category: "committee", assumed: ["kindFromTitle"] }
    if (named) return { category: named, assumed: ["kindFromName"] }
    return title.category && isBareName(name) ? { category: title.category, assumed: ["kindFromTitle"] } : undefined
  }
  const category = occasionNamed(stated)
  if (!category) return undefined
  const lesser =
    category === "session"
      ? named !== undefined && named !== "session" && (named !== "other" || namesOtherBody(name))
      : category === "committee" && (named === "activity" || namesOtherBody(name))
  return lesser && named ? { category: named, assumed: ["kindNarrowed"] } : { category, assumed: [] }
}
