import { matchAt, sticky } from "./cursor"
import type { Phrase, Point } from "./phrase"
import { NAME_MARK, WORD_END } from "./time-words"

/**
 * What a phrase does in its sentence. `sure`: it says when (明天交材料). `perhaps`: it may say when, or describe something
 * (准备明天会议材料). `mention`: it describes something (整理上周五的记录).
 */
export type Standing = "sure" | "perhaps" | "mention"

/** What can stand between the beginning of a clause and its time. */
const CLAUSE_START = new RegExp(`(?:^|[ ,;。、!?:(\\[【${NAME_MARK}])$`)
const ONLY_NAMES = new RegExp(`^[ ,、${NAME_MARK}]*$`)
const ENDS = sticky(WORD_END)
/** How the words of a task or a request usually begin. */
const VERB = sticky(
  "[把将向给去到在由让请要再就先交报送发做写印摆开办收取领接订买查核改排搬装贴试催找看来回出上下完前]|提[交供醒]|准备|整理|汇总|联系|通知|布置|检查|安排|落实|确[认定]|打[印扫]|制作|起草|修改|审[核定]|召[开集]|组织|归档|统计|调试|彩排|清[点理场]|分发|负责|集合|值班|反馈|定稿|参加",
)
/** A time before one of these tells which meeting or paper is meant. */
const DESCRIBED = sticky("例会|会议|大会|晚会|活动|议程|日程|简报|值班表|菜单|天气")
const BEFORE_A_NAME = /(?:联系|通知|告诉|转告|提醒|陪同|请示|邀请|[找接请给])[^他她我你们人于在]$/
/** Words whose last character also begins a time, with that character: 说明天数, 最后日程. */
const ENDS_A_WORD =
  /(?:[说写注证声标表列查文透照黎昆聪光发]明|[最会随然之以先落前]后|[如至当]今|[提目之以会当]前|[以线网马晚早楼手]上|[以线楼手一]下|[成版文样基根课]本|[环细季调情章]节|[每半全学周]年)$/
/** A last character that belongs to the next word: 明早点来. */
const BEGINS_A_WORD = sticky("早[点餐饭]|晚[餐宴饭会报]|日[程期常报志]|天[气数]")
/** A time behind one of these is what others are told: 通知代表1月11日前报到. */
const PASSED_ON = /(?:通知|提醒|告知|告诉|转告|要求|督促|催促?)[^ ,;。]*$/

/** Forms that are as often something else: a house number, a name, a count of points, a word of a title. */
function bareForm({ origin, shift, time, again }: Point) {
  if (
    again ||
    (origin && time) ||
    (shift?.period && !(origin?.kind === "anchor" && origin.anchor === null && shift.wholeDay))
  )
    return null
  if (!origin) {
    if (!time?.clock) return "half"
    return time.part || time.clock.figures || time.clock.minute > 0 ? null : time.clock.hour === 1 ? "one" : "hour"
  }
  switch (origin.kind) {
    case "date":
      return origin.loose ? "numbers" : origin.part.kind === "date" ? "date" : null
    case "weekday":
      return origin.weeks === null ? "weekday" : null
    case "week":
      return "week"
    case "month":
      return origin.date === "whole" ? "month" : null
    case "festival":
    case "lunar":
      return "festival"
    case "anchor":
      return origin.anchor === null || origin.anchor.common ? "common" : null
    case "near":
      return null
  }
}

function liesBack({ origin }: Point): boolean {
  if (origin?.kind === "near") return origin.days < 0
  if (origin?.kind === "week" || origin?.kind === "weekday") return (origin.weeks ?? 0) < 0
  if (origin?.kind !== "month") return false
  const words = "month" in origin.month ? origin.month.year : origin.month
  return words !== null && "ahead" in words && words.ahead < 0
}

/** True when nothing but a person's name stands between this place and the beginning of its clause. */
export const beginsClause = (text: string, at: number): boolean =>
  CLAUSE_START.test(text.slice(Math.max(0, at - 1), at))

const isQuoted = (before: string): boolean =>
  /《[^》]*$|“[^”]*$|「[^」]*$/.test(before) || before.split('"').length % 2 === 0

/** Where a phrase stands in plain text. `marked`: 前, 内, 最迟 or the like says that it is a limit. */
type Words = { readonly text: string; readonly at: number; readonly end: number; readonly marked: boolean }

/** How words stand in their sentence. Null when they are part of another word or of a name. `phrase`: null for vague words (月初). */
export function phraseRoleOf(phrase: Phrase | null, { text, at, end, marked }: Words): Standing | null {
  const before = text.slice(Math.max(0, at - 60), at)
  const follows = (pattern: RegExp, place = end): boolean => matchAt(pattern, text, place) !== null
  const begins = beginsClause(text, at)
  const alone = begins && follows(ENDS)
  const form = phrase && (!phrase.to || bareForm(phrase.to)) ? bareForm(phrase.from) : null
  if (!begins) {
    const inName = BEFORE_A_NAME.test(before) && (!marked || form === "festival")
    if (inName || ENDS_A_WORD.test(before + text.charAt(at)) || (!marked && follows(BEGINS_A_WORD, end - 1)))
      return null
  }
  if (form === "common") return alone ? "sure" : null
  if (text[end] === "的" || isQuoted(before)) return form ? null : "mention"
  if (marked) {
    if (begins) return "sure"
    if (form === "one" || (form === "festival" && phrase?.from.shift?.sign === 1)) return null
    const counted = phrase !== null && phrase.bound === null
    return counted || form === "numbers" || PASSED_ON.test(before) ? "perhaps" : "sure"
  }
  if (!phrase) return alone || (begins && follows(VERB)) ? "sure" : null
  if (liesBack(phrase.from)) return alone ? "sure" : "mention"
  if (form === null) return begins && !follows(DESCRIBED) ? "sure" : "perhaps"
  if (form === "numbers")
    return alone
      ? ONLY_NAMES.test(text.slice(0, at))
        ? "sure"
        : "perhaps"
      : begins && follows(VERB)
        ? "perhaps"
        : null
  if (alone) return "sure"
  if (form === "festival" || form === "one") return null
  if (begins && follows(VERB)) return "sure"
  if (form === "date" || form === "month") return null
  return begins || (form !== "half" && (follows(VERB) || (form === "weekday" && follows(ENDS)))) ? "perhaps" : null
}
