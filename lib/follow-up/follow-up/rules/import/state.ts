import type { Choices } from "@/lib/core/imports/rules/kinds/choice"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { ItemState } from "../../schema/item"

export const STATE_CHOICES: Choices<ItemState> = {
  values: ["accepted", "done", "closed", "withdrawn", "assigned"],
  words: "followUp.states",
  label: "followUp.fields.state",
}

const FINISHED = "(?:办结|完成|完工|销号|落实(?:到位)?|办理完毕|整改到位)"
/** Each is the whole of a text's first clause. */
const STATES: readonly (readonly [RegExp, ItemState])[] = [
  [/^(?:已?(?:撤销|取消|终止|中止)|withdrawn)$/i, "withdrawn"],
  [/^(?:待销号|待核销|待验收|申请办结|申请销号|reported done)$/i, "done"],
  [/^(?:待接收|未接收|未签收|not accepted)$/i, "assigned"],
  [
    new RegExp(
      `^(?:(?:现?已经?)?(?:按期|按时|如期|提前|逾期|超期|延期后?)?(?:全部|全面)?${FINISHED}|100%|closed|done)$`,
      "i",
    ),
    "closed",
  ],
  [
    /^(?:(?:未|尚未|正在?|在办|在建|部分|持续|长期|按序时|序时|达到序时|[红黄蓝绿]牌).*|已?(?:逾期|超期|延期)(?:未.*)?|(?:进度)?滞后|.{2,4}中|\d\d?%|in progress)$/i,
    "accepted",
  ],
]
/** What follows 已完成 and takes it back. */
const GOES_ON = /待|正在|尚|未|下一步|计划|拟|剩余|其余|但|预计/u
const MENTIONS_END = new RegExp(`(?:已|全部|全面|均).{0,4}?(?:${FINISHED}|竣工)|通过验收`, "u")

const firstClause = (text: string): string => text.split(/[，,。；;（(！!\n]/u)[0]?.trim() ?? ""

/** The state that a cell says plainly: 已办结, ✔, or 已完成，6月通过验收. */
export function stateIn(text: string): ItemState | undefined {
  const yes = yesOrNo(text)
  if (yes !== null) return yes ? "closed" : "accepted"
  const clause = firstClause(text).replace(/(?<=\p{sc=Han})\s+/gu, "")
  const state = STATES.find(([pattern]) => pattern.test(clause))?.[1]
  return state === "closed" && GOES_ON.test(text) ? undefined : state
}

const STOPPED =
  /不再(?:继续)?(?:督办|督查|办理|跟踪|实施|推进|列入)|(?:停止|终止|中止|取消|撤销|撤项|销项)(?:督办|办理|实施|建设|[该此本](?:项目?|事项))?(?:$|[，,。；;）)])/u

/** Whether a report or a remark may say that the item was given up: 经主任会议同意，不再督办. */
export const mentionsStop = (text: string): boolean => STOPPED.test(text)

/** Of a report that says no state plainly: whether it is a few words that may mean either, or only mentions an end. */
export function doubtIn(report: string): "words" | "mention" | null {
  const clause = firstClause(report)
  const isNearly = new RegExp(`^已?(?:基本|大体|初步|阶段性)?${FINISHED}$`, "u").test(clause)
  if (isNearly && report.length <= 15) return "words"
  return isNearly || (MENTIONS_END.test(report) && !GOES_ON.test(report)) ? "mention" : null
}

/** The state of all rows under 已办结事项, or in a sheet of that name. */
export function stateAbove(texts: readonly string[]): { state: ItemState; text: string } | undefined {
  for (const text of texts) {
    if (/^(?:未办结|未完成|在办|办理中|正在)/u.test(text)) return undefined
    const [, word = ""] =
      /^(?:20\d\d年度?)?(已(?:办结|完成|销号|终止))(?:的?(?:督办)?(?:事项|任务|台账|清单))*$/u.exec(text) ?? []
    const state = word === "" ? undefined : stateIn(word)
    if (state) return { state, text }
  }
  return undefined
}
