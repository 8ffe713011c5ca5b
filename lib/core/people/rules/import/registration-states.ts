import type { States, ToldColumn } from "@/lib/core/imports/schema/list"
import { readsAsOnline } from "@/lib/kernel/joining/words"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"

const CANCELLED =
  /^(?:(?:order|registration|ticket|booking|fully) )?(?:cancell?ed|cancellation|refunded|withdrawn|withdrew|rejected|denied|deleted|void(?:ed)?|not approved)(?:$| by | ?[,(/-])|^(?:报名|订单|审[核批]|用户)?已?(?:取消|退[票款订费]|撤[销回]|作废|驳回|被?拒绝|放弃|[不未]通过|失败)(?:报名|参会|订单|成功|审核)?$/u
const DECLINED =
  /^(?:declined?|regrets|apologies|(?:i |sorry,? (?:i )?)?(?:not|will not|won['’]t|cannot|can['’]t|unable to|no longer) (?:be )?(?:attend(?:ing)?|com(?:e|ing)|go(?:ing)?|make it))\.?$|^(?:不能?|无法|不再)(?:参[加会]|出席|到会|来)$|^[婉谢][拒绝]$/u
const COMING =
  /^(?:attending|attended|will attend|coming|going|confirmed|accepted|approved|registered|checked in)$|^(?:审[核批]已?通过|报名成功|已(?:报名|确认|通过|审核|出票))$/u
/** In a column of states these keep a row, but they do not show that a column is one. Leave is entered on the list. */
const STAYING =
  /^(?:(?:order )?completed?|active|valid|ok|booked|pending|(?:un|not )?paid|free(?: order)?|awaiting payment|not checked in)$|^(?:[已未待](?:支付|付款|缴费|签到|报到|使用)|已完成|通过|有效|正常|现任|在[职任岗册]|列席)$|[请病事公]假|[代替]会|委托/u

const OF_COMING =
  /rsvp|attend(?:ing|ance|\b)|coming|going|^response$|(?:attendee|registration|booking|ticket|order|approval) stat|(?:是否|能否)(?:参[加会]|出席|与会)(?:本次)?(?:会议|活动|大会)?[?？]?$|(?:参会|出席|报名|审[核批]|订单|票)(?:情况|意向|状态|结果)|^[答回]复$/u
const OF_STATES = /^status$|^(?:当前)?状态$/u
/** Declining one of these is not declining the event. */
const OF_SOMETHING_ELSE =
  /dinner|lunch|meal|reception|party|gala|tour|workshop|session|day\b|online|virtual|person\b|before|previous|last year|first time|hotel|accommodation|shuttle|visa|member|newsletter|marketing|mail|consent|photo|terms|paper|abstract|proposal|grant|gender|ethnic|[餐宴宿车]|酒店|参观|考察|论坛|发票|论文|[上下]午|\d[日号]/u

const plain = (text: string): string =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[\s_]+/g, " ")

/** True for a column such as RSVP whose yes is written as "Online" or "In person". It is a reply, and not only a way to attend. */
export const repliesWithPlace = ({ heading, known, sample }: ToldColumn): boolean =>
  known.length === 0 &&
  OF_COMING.test(plain(heading)) &&
  sample.some((cell) => readsAsOnline(textOf(cell).trim()) !== undefined)

/** Whether a row that is left out was cancelled, and not just declined. */
export const isCancellation = (heading: string, text: string): boolean =>
  [heading.replace(/^(?:是否|is )|\?$/giu, ""), text].some((words) => CANCELLED.test(plain(words))) ||
  plain(text) === "expired"

/** What the few texts of a column say about who comes. Null if the column is about something else. */
export function readRegistrationStates(
  written: string,
  texts: readonly string[],
  around: readonly string[],
): States | null {
  const heading = plain(written)
  if (OF_SOMETHING_ELSE.test(heading)) return null
  if (CANCELLED.test(heading.replace(/^(?:是否|is )|\?$/gu, "")))
    return { gone: texts.filter((text) => yesOrNo(text)), unknown: [], isSure: true }
  const asksComing = OF_COMING.test(heading)
  const isSure =
    asksComing || texts.map(plain).some((text) => CANCELLED.test(text) || DECLINED.test(text) || COMING.test(text))
  if (!isSure && !OF_STATES.test(heading)) return null
  function comes(cell: string): boolean | null {
    const text = plain(cell)
    if (CANCELLED.test(text) || text === "expired") return false
    if (COMING.test(text) || STAYING.test(text)) return true
    // Forms answer in a sentence: "No, I am away". An x is as often a tick as a cross.
    const answer = text === "x" ? null : yesOrNo(text.replace(/^(yes|no|是|否),.{0,80}/u, "$1"), "comes")
    // A deputy who declines still counts for the quorum.
    if (DECLINED.test(text) || (asksComing && answer === false))
      return around.some((line) => /代表团|代表大会|人大|常委会/u.test(line))
    return answer || null
  }
  return {
    gone: texts.filter((text) => comes(text) === false),
    unknown: texts.length > 1 ? texts.filter((text) => comes(text) === null) : [],
    isSure,
  }
}
