import { withoutInvisible } from "@/lib/core/names/rules/characters"
import { compactText } from "@/lib/kernel/compact-text"
import { type Cell, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { RATINGS, type Rating, REPLY_CLASSES, type ReplyClass } from "../../schema/kinds"

/** The text of a cell in one line; "" for 无 and a dash. */
export function cellText(cell: Cell | undefined): string {
  const text = withoutInvisible(textOf(cell).replace(/\s+/gu, " ")).trim()
  return saysNone(text) ? "" : text
}

/** A name with the remarks in brackets behind it, which may hold commas themselves. */
const ENTRY = /(?:[^、，,；;/／|\n\r（(]|[（(][^（()）]{0,60}[）)]?)+/gu
const BETWEEN_CHINESE_NAMES = /(?<=[\p{Script=Han}）)]{2}) (?=\p{Script=Han}{2})/u

/** The people in one cell, each once. Spaces part Chinese names, but not 王 伟. */
export function entriesOf(cell: Cell | undefined): string[] {
  const entries = (textOf(cell).match(ENTRY) ?? []).flatMap((entry) => cellText(entry).split(BETWEEN_CHINESE_NAMES))
  return [...new Set(entries)].filter((entry) => entry !== "")
}

/** What stands where a day or a rating is still to come. */
const NOT_YET =
  /^\(?(?:(?:[尚暂还]?未|待|没有?|暂无)(?:答复|回复|办复|办结|办理|交办|评价|评|反馈|填写|定|到期)?|(?:正在)?办理中?|在办|逾期未(?:答复|回复|办结)|pending|none|notyet)\)?$/u
export const saysNotYet = (text: string): boolean => text === "" || NOT_YET.test(compactText(text))

const RATING_WORDS: readonly (readonly [Rating, RegExp])[] = [
  ["dissatisfied", /[不欠](?:太|很|够|大|甚)?[满滿]意|^不[满滿]$|(?:dis|un|not)satisfied/u],
  ["basically", /(?:基本|较)[满滿]意|^一般$|^理解$|(?:basically|mostly|fairly)satisfied/u],
  ["satisfied", /[满滿]意|satisfied/u],
]

/** The worst rating that a cell names: 态度满意，结果不满意 is 不满意. Undefined when it names none. */
export function ratingOf(text: string): Rating | undefined {
  const answer = yesOrNo(text)
  // A figure or a cross could be a mark on any scale.
  if (answer !== null && /^[是否]$/u.test(text)) return answer ? "satisfied" : "dissatisfied"
  return RATING_WORDS.find(([, words]) => words.test(compactText(text)))?.[0]
}

/** The heading of a column that is ticked for one rating, such as 满意情况/不满意. 是否满意 and 满意度 are none. */
export const TICKED_HEADING =
  /(?<=^|[/(（])(?:[非常十分很比较基本不太够大欠]{0,3}[满滿]意|[a-z ]{0,10}satisfied|(?<=(?:满意|评价|反馈|意见|态度|结果).{0,4}\/)(?:一般|理解))(?=$|[()（）])/iu

const CLASS_WORDS: readonly (readonly [ReplyClass, RegExp])[] = [
  ["A", /^(?:已经?|基本)(?:解决|采纳|落实)/u],
  ["B", /^(?:正在|计划|列入(?:计划|规划))/u],
  ["C", /^(?:留作|工作|供)?参考/u],
]

/** A, A类, B1, Ｂ（正在解决）, 已解决. Undefined for anything else. */
export function classOf(text: string): ReplyClass | undefined {
  const letter = /^\(?([a-d])(?![a-z])/.exec(compactText(text))?.[1]?.toUpperCase()
  return REPLY_CLASSES.find((known) => known === letter) ?? CLASS_WORDS.find(([, words]) => words.test(text))?.[0]
}

/** The worst of the ratings that are given. */
export const worstOf = (...given: readonly (Rating | null | undefined)[]): Rating | null =>
  RATINGS.findLast((rating) => given.includes(rating)) ?? null

/** What two numbers are compared by: 第012号 is 12. */
export const numberKey = (number: string): string =>
  compactText(number)
    .replace(/^(?:第|no\.?)|号$/gu, "")
    .replace(/^0+(?=\d)/, "")
