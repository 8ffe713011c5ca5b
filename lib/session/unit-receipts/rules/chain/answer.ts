import { readsAsOnline } from "@/lib/kernel/joining/words"
import { phrases } from "@/lib/kernel/listed"
import { type Substitute, substituteIn } from "../remarks"
import { readReplyCell } from "../reply-cells"

/** `received`: 收到, or nothing behind the name. `unread`: the words say more, or something else, than a receipt can hold. */
export type ChainAnswer =
  | { readonly is: "received" | "undecided" | "unread" }
  | { readonly is: "ATTEND"; readonly remark: string; readonly attendsOnline?: boolean }
  | { readonly is: "LEAVE"; readonly reason: string }
  | { readonly is: "SUBSTITUTE"; readonly substitute: Substitute }

export const COMING = "参加|参会|出席|列席|到会|与会"
const BEFORE_COMING =
  "不一定|不确定|不|无法|没法|未必|未|没|能够|能|可以|可|应该|估计|争取|尽量|[准按]时|确[认定]|本人|暂定|暂|[也都均已]"
export const RECEIVED = "已?收到|已?知悉|已阅|知道了|好的|谢谢"
export const SORRY = "[很真]?抱歉|不好意思|对不起"
export const AWAY_REASON = "[病事公休]假|因[病事公]|有事|生病|出差|外出|缺席"
const PARTICLES = "[了啦哈啊呀哦]{0,3}(?!\\p{sc=Han})"
/** These say no only where the clause ends with them: 赶不上火车 is a reason. */
const SPOKEN_NO = `(?:(?:不能?|无法|没办?法)(?:到场|[过前]?[来去])|(?:${COMING}|[来去])不成|(?<![迟晚])到不了|赶不(?:[回过][来去]?|[上到])|[过回]不[来去]|请个假|请假一下)${PARTICLES}`

/** Where the answer of an entry begins. */
export const ANSWER_START = new RegExp(
  `(?:${BEFORE_COMING}){0,4}(?:${COMING}|请假)|${AWAY_REASON}|${SPOKEN_NO}|[来去]不了|不[来去]|待定|委[托派]|改派|由|${RECEIVED}|[√✓✔✅❌]`,
  "u",
)
const COURTESY = new RegExp(`^(?:${RECEIVED}){1,3}`, "u")
export const STAYS_AWAY = new RegExp(
  `${SPOKEN_NO}|(?:请假|(?:不能?|无法|没办?法)(?:${COMING})|(?:${COMING}|[来去])不了)(?:${PARTICLES})?`,
  "u",
)
/** What leads up to a no or excuses it, and is no reason. */
const NO_REASON = new RegExp(`(?:我|本人|就|[这本]次|实在|确实|真的|只[能好]|所以|特此|${SORRY}){1,4}$`, "u")
/** 不用请假, 不是不去 */
const DENIES = /(?:[不没未][是能用会有必想]?|[不无]需要?)$/u
/** Beside leave, these may limit it to a part of the time, or put it in doubt. */
const LIMITS_LEAVE = new RegExp(
  `${COMING}|[上下中]午|晚上|[半一两\\d](?:天|个?小时)|[今明后]天|[\\d一二三四五六七八九十][日号点天场]|(?:周|星期)[一二三四五六日]|可能|也许|恐怕|大概|[吧吗](?!\\p{sc=Han})|[那这]么[早晚久]|估计|应该|待定|如果|取消|撤[回销]|[晚迟]到|早退|提前|[代替帮?？]|委托`,
  "u",
)
const COMES_LATE = /^(?:可能)?[会要]?稍?(?:晚到|迟到|晚点到?|晚一点到?)(?:[\d一二三四五十几]{1,3}分钟|一会儿?)?$/u
const NO_FORM_WORDS: ReadonlyMap<string, string> = new Map()

/** As the cell of a unit's receipt is read. A bare 1 or 无 answers a column's question, but in a chain nothing has asked it. */
const asCell = (clause: string): ReturnType<typeof readReplyCell> =>
  ANSWER_START.test(clause) ? readReplyCell("answer", clause.replace(/^[也都均]/u, ""), NO_FORM_WORDS) : null

function leaveIn(clauses: readonly string[]): ChainAnswer {
  const noAt = clauses.findIndex((clause) => STAYS_AWAY.test(clause))
  const at = noAt >= 0 ? noAt : clauses.findIndex((clause) => asCell(clause)?.answer === "LEAVE")
  const clause = clauses[at]
  if (clause === undefined) return { is: "unread" }
  const whole = asCell(clause)
  const around = whole ? [whole.reason ?? ""] : clause.split(STAYS_AWAY)
  if (DENIES.test(clauses[at - 1] ?? "")) return { is: "unread" }
  const lead = (around[0] ?? "").replace(NO_REASON, "")
  if (!whole && /[不没未无]|^[也都均]./u.test(lead.slice(-2))) return { is: "unread" }
  const others = (some: readonly string[]): string[] =>
    some.filter(
      (each) => each.replace(STAYS_AWAY, "") !== "" && (asCell(each)?.answer !== "LEAVE" || asCell(each)?.reason),
    )
  const parts = [...others(clauses.slice(0, at)), ...around, ...others(clauses.slice(at + 1))]
  const reason = phrases(
    parts.map((part) => part.replace(NO_REASON, "")),
    "zh-CN",
  )
  return LIMITS_LEAVE.test(reason) ? { is: "unread" } : { is: "LEAVE", reason }
}

const NOT_IN_ROOM = /^(?:到不了|去不了|(?:不能|无法)到)现场$/u

/** Whether an answer that says nothing else is for online or for the room: 线上参加, 参加（腾讯会议）, 改现场参加. */
function readWayOfAttending(clauses: readonly string[]): boolean | undefined {
  const ways = clauses
    .filter((clause) => asCell(clause)?.answer !== "ATTEND" && !NOT_IN_ROOM.test(clause))
    .map((clause) => readsAsOnline(clause.replace(/^改为?/u, "")))
  return new Set(ways).size === 1 ? ways[0] : undefined
}

/** What stands behind the name in an entry. `posts`: as for `substituteIn`. */
export function readChainAnswer(words: string, posts: ReadonlyMap<string, string>): ChainAnswer {
  const clauses = words
    .split(/[\s，,；;。.！!：:、~～（()）]/u)
    .map((clause) => clause.replace(COURTESY, ""))
    .filter((clause) => clause !== "")
  const [first, ...rest] = clauses
  if (first === undefined) return { is: "received" }
  if (clauses.every((clause) => /^(?:待定|暂?不确定|未定)$/u.test(clause))) return { is: "undecided" }
  const attendsOnline = readWayOfAttending(clauses)
  if (attendsOnline !== undefined) return { is: "ATTEND", remark: "", attendsOnline }
  if (asCell(first)?.answer === "ATTEND")
    return rest.every((clause) => COMES_LATE.test(clause))
      ? { is: "ATTEND", remark: phrases(rest, "zh-CN") }
      : { is: "unread" }
  const substitute = substituteIn(clauses.at(-1) ?? "", posts)
  if (!substitute) return leaveIn(clauses)
  const before = [...clauses.slice(0, -1), substitute.reason].filter((clause) => clause !== "")
  const leave = before.length > 0 ? leaveIn(before) : ({ is: "LEAVE", reason: "" } as const)
  return leave.is === "LEAVE" ? { is: "SUBSTITUTE", substitute: { ...substitute, reason: leave.reason } } : leave
}
