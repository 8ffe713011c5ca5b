import { saysNone } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { RecordStanding } from "../../schema/record"

/** What a cell says of somebody's attendance. `approved` is undefined when it does not say. */
export type Mark = { readonly standing: RecordStanding; readonly approved?: boolean; readonly reason: string }

const plain = (text: string): string => text.normalize("NFKC").replace(/\s|\p{Variation_Selector}/gu, "")

const WORDS: readonly (readonly [RegExp, Mark])[] = [
  [
    /^(?:列席|出|出勤|正常|全勤|准时|已?签到|已签|正常签到|(?:视频|线上)(?:参会|出席|参加))$/,
    { standing: "present", reason: "" },
  ],
  [/^(?:迟到?(?:\d+分钟?)?|迟到[、,且并]?早退|late)$/i, { standing: "late", reason: "" }],
  [/^(?:早退(?:\d+分钟?)?|早|中途离[场会]|(?:left)?early)$/i, { standing: "early", reason: "" }],
  [/^(?:病假?|因病(?:请假|缺席)?|请病假)$/, { standing: "leave", reason: "病假" }],
  [/^(?:事假?|因[事私]请假|请事假)$/, { standing: "leave", reason: "事假" }],
  [/^(?:公假?|公[出差务]|因公(?:请假|缺席)?|请公假)$/, { standing: "leave", reason: "公假" }],
  [/^(?:(?:已经?|书面|口头|电话)?请假(?:缺席|未到会?)?|假|(?:on)?leave)$/i, { standing: "leave", reason: "" }],
  [
    /^(?:无故|未请假|擅自|未经批准)(?:缺席|缺勤|[未不]到会?|[未不]参加|[未不]出席)?$|^旷会?$/,
    { standing: "absent", approved: false, reason: "" },
  ],
  [/^(?:缺会?|[未没]签到?)$/, { standing: "absent", reason: "" }],
]
const NAMED_LEAVE = /^(?:[婚产丧年休]假|年休假|出差|住院)$/

function wordMark(text: string): Mark | undefined {
  const comes = yesOrNo(text, "comes")
  if (comes !== null) return { standing: comes ? "present" : "absent", reason: "" }
  return NAMED_LEAVE.test(text) ? { standing: "leave", reason: text } : WORDS.find(([word]) => word.test(text))?.[1]
}

const DENIED = /(?:[未没无不]有?(?:经|予|获|按规定|按要求|履行|办理|提前|事先|书面)*(?:请假|批准?|同意|准假))|无故|擅自/
const LEAVE = /[请病事公婚产丧休补准销]假|假条|批准|已批|同意/

/** What free text says of leave: true for 已电话请假, false for 未请假 and 请假未批准. Undefined when it says nothing of it. */
export function leaveIn(text: string): boolean | undefined {
  // 未提前请假，会后补假 has leave after all.
  if (/(?<![未没不])补[办请]?(?:请?假|手续)(?!.*[未不](?:予|获)?[批同])/.test(text)) return true
  return DENIED.test(text) ? false : LEAVE.test(text) || undefined
}

/** True for a remark by which somebody who is marked absent was there after all: 下午到会, 缺席半天, 迟到. */
export const cameInPart = (text: string): boolean =>
  /(?<![未没不无法能故]|[未没]有?按时)(?:到会|到场|出席|参会|参加)(?:$|[\s，,；;。])|半天|迟到|早退|中途|[上下]午(?:缺席|未到)/.test(
    text,
  )

/** The signs that a sheet explains for itself, by `signKey`. Null: the person was not due at that meeting. */
export type Legend = ReadonlyMap<string, Mark | null>

/** Ticks of all shapes are one sign, and so are crosses, rings and triangles. */
function signKey(sign: string): string {
  const yes = /[\p{Script=Han}\d]/u.test(sign) ? null : yesOrNo(sign)
  return yes === null ? sign.replace(/^[〇◯Oo]$/, "○").replace(/^[Δ∆]$/, "△") : String(yes)
}

const LONGEST_LEGEND = 300
const SIGN = "空白|空格|[^\\p{L}\\p{N}\\s,;:。、.“”\"'‘’「」()=]|[A-Za-z\\d〇Δ]"
const MEANING =
  "(?:无故|因公|因病|因事|未请假)?(?:出席|到会|参加|参会|列席|[未不]出席|[未不]参加|未到会?|缺席|缺勤|请假|[病事公]假|迟到|早退)|未?任职|不应到|无需参加|(?<==\\s?)(?:present|late|early|leave|absent)"
const QUOTED = `[“"'‘「(]?(${SIGN})[”"'’」)]?`
const SIGN_FIRST = new RegExp(`${QUOTED}\\s*(?:号?(?:表示|代表|为|是)|[:=—-]+)?\\s*(${MEANING})`, "gu")
const SIGN_LAST = new RegExp(`(${MEANING})\\s*(?:的?(?:[打画划记填标用]为?|为)|[:=])?\\s*${QUOTED}(?![\\d人次])`, "gu")

/** The legend in a line such as 注：√出席 ×缺席, or 出席打“√”，请假打“△”. Empty when the line is none. */
export function legendIn(line: string): Legend {
  const text = line.normalize("NFKC").replace(/\p{Variation_Selector}/gu, "")
  const before = [...text.matchAll(SIGN_FIRST)]
  const behind = [...text.matchAll(SIGN_LAST)]
  // In 出席√ 缺席× the tick also stands before 缺席. The reading that explains more signs is meant.
  const pairs =
    behind.length > before.length
      ? behind.map(([, word = "", sign = ""]) => ({ sign, word }))
      : before.map(([, sign = "", word = ""]) => ({ sign, word }))
  // One digit beside one word is a count: 出席5.
  if (pairs.length === 1 && /\d/.test(pairs[0]?.sign ?? "")) return new Map()
  return new Map(pairs.map(({ sign, word }) => [/^空/.test(sign) ? "" : signKey(sign), wordMark(word) ?? null]))
}

export const isLegendLine = (line = ""): boolean => line.length <= LONGEST_LEGEND && legendIn(line).size > 0

/**
 * What a cell says, with a remark behind the word: 缺席（已请假）, 请假，未批准. Null when it says that there is nothing to
 * record, undefined when it is not understood. `byLegend`: the sheet's own legend gave it another meaning than the usual.
 */
export function markOf(cell: string, legend: Legend): (Mark & { readonly byLegend?: boolean }) | null | undefined {
  const text = plain(cell)
  const [, head = text, remark = ""] =
    (legend.has(signKey(text)) ? null : /^([^(,;:/]+?)(?:[(,;:]|(?<=请假)(?=[未已不]))(.*?)\)?$/.exec(text)) ?? []
  const usual = wordMark(head)
  const explained = legend.get(signKey(head))
  if (explained === null || (!explained && (text === "" || saysNone(text) || /^未任职$|^不应到$/.test(text))))
    return null
  const mark = explained ?? usual
  if (!mark) return undefined
  const byLegend = explained !== undefined && explained.standing !== usual?.standing
  if (remark === "") return { ...mark, byLegend }
  const more = wordMark(remark)
  if (mark.standing === "present")
    return more?.standing === "late" || more?.standing === "early" ? more : { ...mark, reason: remark }
  const approved = yesOrNo(remark, "approved") ?? leaveIn(remark) ?? mark.approved
  const reason = more?.standing === "leave" ? more.reason : yesOrNo(remark, "approved") === null ? remark : ""
  const standing = mark.standing === "absent" && approved ? "leave" : mark.standing
  return { standing, approved, reason: `${mark.reason} ${reason}`.trim(), byLegend }
}
