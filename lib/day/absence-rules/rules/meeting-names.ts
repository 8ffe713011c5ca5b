import { PLENARY_WORDS } from "@/lib/core/meetings/schema/kinds"
import { numberOf } from "@/lib/kernel/chinese-number"
import type { Occasion } from "../schema/record"

/** A name without spaces and remarks in brackets. A number in brackets is part of it: 常委会会议（第20次）. */
export const plainMeetingName = (name: string): string =>
  name
    .normalize("NFKC")
    .replace(/[([【〔]([^()[\]【】〔〕]*)[)\]】〕]/g, (_, inside: string) => (OWN_PART.test(inside) ? inside : ""))
    .replace(/\s+/g, "")

const NUMBER = "[\\d〇零一二三四五六七八九十廿卅百]{1,6}"
const OWN_PART = new RegExp(`^\\s*第?\\s*${NUMBER}\\s*[次届]\\s*$`)
const TERM = `(?:第?${NUMBER}届)?`
const TIMES = `(?:第?${NUMBER}次)?`
const YEAR = "(?:\\d{4}年度?)?"
const PLACE = "(?:全国|本级|\\p{Script=Han}{0,20}[省市县区旗州盟镇乡])?"
const CONGRESS = "(?:全国|[省市县区])?(?:人大|人民代表大会)"
const MEETING = `${YEAR}${TERM}${TIMES}(?:临时|扩大)?(?:会议|例会|会)?${TIMES}`
const SITTING = `(?:[-—:,]?(?:${TIMES}(?:全体|分组|联组)(?:会议?|审议)|第${NUMBER}[天日]|[上下]午))*`

/**
 * Sessions and meetings of the standing committee are what mandates are lost for, so the whole name must be one of theirs. A
 * name that only contains 大会 or 常委会 is not: 大会主席团, 常委会主任会议, 县委常委会, 表彰大会.
 */
const COMMITTEE = new RegExp(
  `^${YEAR}${PLACE}${TERM}${CONGRESS}?${TERM}${TIMES}(?:常委会|常务委员会)议?${MEETING}${SITTING}$|^(?:standing)?committee$`,
  "iu",
)
const SESSION = new RegExp(
  `^${YEAR}${PLACE}${TERM}(?:(?:${CONGRESS}|人代会)|${TIMES}(?:人代会|人民代表大会))${MEETING}(?:第${NUMBER}[天日]|[上下]午)*$` +
    `|^${YEAR}${PLACE}第?${NUMBER}届第?${NUMBER}次(?:大会|人大会议)$|^(?:大会|大会会议|代表大会|session)$`,
  "iu",
)
const OTHER_BODY =
  /主席团|主任(?:办公)?会|党[组委员]|支部|[省市县区旗州盟镇乡工纪]委(?!员)|政协|政府(?:常务|全体|第)|列席/
/** The narrowest first. */
const LESSER: readonly (readonly [Occasion, RegExp])[] = [
  ["activity", /活动|座谈|视察|调研|检查|培训|考察|走访|接待|^activity$/i],
  ["delegation", /代表团|分团|^delegation(?:meeting)?$/i],
  ["other", /(?<!常务)委员会|专委会|常委会/],
  ["plenary", new RegExp(`${PLENARY_WORDS.join("|")}|[开闭]幕|次大会$|^plenarymeeting$`, "i")],
  ["other", /大会|人代会|人大|人民代表|^其[他它](?:会议)?$|^other(?:meeting)?$/i],
]

/** True for the meetings of the presidium, the chairs, the Party and the 政协, and for those that somebody only observes. */
export const namesOtherBody = (name: string): boolean =>
  /[(（]列席[)）]/.test(name) || OTHER_BODY.test(plainMeetingName(name))

/** The kind of meeting that a name or a cell of the column 类别 stands for. Undefined when it does not say: 第20次会议. */
export function occasionNamed(name: string): Occasion | undefined {
  if (namesOtherBody(name)) return "other"
  const plain = plainMeetingName(name)
  if (COMMITTEE.test(plain)) return "committee"
  if (SESSION.test(plain)) return "session"
  return LESSER.find(([, pattern]) => pattern.test(plain))?.[0]
}

/** What a name says of its place among the meetings of a body: 县 (level), 十八届 (term), 第20次 (ordinal). */
export type Numbering = { readonly level?: string; readonly term?: number; readonly ordinal?: number }

const LEVELS: Readonly<Record<string, string>> = { 区: "县", 旗: "县", 州: "市", 盟: "市", 镇: "乡" }
const LEVEL = new RegExp(`(全国|自治区|[省市县区旗州盟镇乡])${TERM}${TIMES}(?:人大|人民代表|人代会|常委会)`)
const TERM_NUMBER = new RegExp(`(${NUMBER})届`)
/** 第二次全体会议 numbers a sitting, not the meeting that it is part of. */
const ORDINAL = new RegExp(`(${NUMBER})次(?!全体|分组|联组)`)

function numberIn(text: string, pattern: RegExp): number | undefined {
  const written = pattern.exec(text)?.[1]
  if (written === undefined) return undefined
  const [hundreds = "", rest = ""] = written.includes("百") ? written.split("百") : ["0", written]
  const high = numberOf(hundreds || "1")
  const low = numberOf(rest || "0")
  return high === null || low === null ? undefined : 100 * Number(high) + Number(low)
}

export function numberingOf(name: string): Numbering {
  const plain = plainMeetingName(name)
  const level = LEVEL.exec(plain)?.[1]
  return {
    level: level && (LEVELS[level] ?? level),
    term: numberIn(plain, TERM_NUMBER),
    ordinal: numberIn(plain, ORDINAL),
  }
}
