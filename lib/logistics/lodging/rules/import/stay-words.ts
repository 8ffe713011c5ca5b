/** The texts of the days of arrival and departure. `rest`: what else the text says. */
type StayWords = { readonly from?: string; readonly to?: string; readonly rest: string }

const N = "[\\d一二三四五六七八九十]{1,3}"
const DAY = `(?:20\\d\\d[年./-])?(?:${N}月${N}[日号]?|${N}[日号]|\\d{1,2}[./]\\d{1,2}|(?<=20\\d\\d-)\\d{1,2}-\\d{1,2})`
const TIME = "(?:[上中下]午|[早晚]上?|凌晨)?(?:\\d{1,2}(?::\\d\\d|[点时]半?))?"
const RANGE = new RegExp(
  `(?:^|(?:住宿|入住)\\p{sc=Han}{0,4}:?)(${DAY}|(?:${N}月)?${N})${TIME}[-—–~至到]{1,2}(${DAY})${TIME}(?:住宿)?`,
  "u",
)

/** A day behind its label (入住时间：1月12日), or else before its verb (13日入住). */
const patternsOf = (verb: string): RegExp[] => [
  new RegExp(`(?:${verb})(?:时间:?|日期:?|:)(${DAY}${TIME})`, "u"),
  new RegExp(`(${DAY}${TIME})[前后]?(?:提前|办理)?(?:${verb})`, "u"),
]
const ARRIVES = patternsOf("入住|[到抵]店")
const LEAVES = patternsOf("退房|离店")

export const speaksOfStay = (text: string): boolean => /入住|退房|[到抵离]店|[续只不]住|住宿|住.{1,2}[晚夜]/u.test(text)

const plainOf = (written: string): string =>
  written
    .slice(0, 200)
    .normalize("NFKC")
    .replace(/\s|\((?:星期|周).\)/gu, "")

/** It begins with a month or a year, so that 1号—3号楼 is none. */
const PERIOD = new RegExp(
  `(?:(?:20\\d\\d年)?${N}月${N}[日号]?|20\\d\\d[./-]\\d{1,2}[./-]\\d{1,2})${TIME}[-—–~至到]{1,2}(?:${DAY})`,
  "u",
)
const OF_OTHER_DAYS = /(?:报到|报名|[用就]餐|返程|接[送站]|填[表报])(?:时间|日期)?[:(]?$/u

/** The period in a title such as 代表名单（1月11日—14日）, unless it is said to be that of something else. */
export function periodIn(title: string): string | undefined {
  const text = plainOf(title)
  const found = PERIOD.exec(text)
  return found && !OF_OTHER_DAYS.test(text.slice(0, found.index)) ? found[0] : undefined
}

/** The days in a text such as 1月12日—14日 or 13日入住. Null when it names none. */
export function stayWordsIn(written: string): StayWords | null {
  const text = plainOf(written)
  const [range, first = "", last] = RANGE.exec(text) ?? []
  if (range) return { from: /[日号./-]/u.test(first) ? first : `${first}日`, to: last, rest: text.replace(range, "") }
  const [from, to] = [ARRIVES, LEAVES].map((patterns) => patterns.map((pattern) => pattern.exec(text)).find(Boolean))
  if (!from && !to) return null
  return { from: from?.[1], to: to?.[1], rest: text.replace(from?.[0] ?? "", "").replace(to?.[0] ?? "", "") }
}
