import { isOnlineOnly, isRemote } from "@/lib/core/meetings/rules/remote"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { kindOfWord } from "@/lib/core/people/rules/import/words"
import type { Participant } from "@/lib/core/people/schema"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { enumerated, phrases } from "@/lib/kernel/listed"
import { withoutNumber } from "@/lib/kernel/official/typed-list"

/** Whether typed requirements say when to be there. The event's usual minutes are then left out. */
export const namesArrival = (typed: string): boolean =>
  /(?:提前|会前|准时|按时|[\d时点分]\s?前)[^，。；\n]{0,12}(?:入场|进场|到场|到会|到达|入座|就座|签到)|minutes early/.test(
    typed,
  )

/** The lines of a typed list, without their numbers and final marks. */
export const typedLines = (typed: string): string[] =>
  typed
    .split(/[\r\n]/)
    .map((line) => withoutNumber(line).replace(/[。；;.！!]$/, ""))
    .filter(Boolean)

/** What was typed, line by line, and the usual requirements of which it does not speak. */
export const requirementLines = (typed: string, earlyMinutes: number): string[] =>
  [
    ...typedLines(typed),
    namesArrival(typed) ? "" : earlyMinutes > 0 ? `请提前${earlyMinutes}分钟入场` : "请准时参加",
    typed.includes("请假") ? "" : "因故不能参加的，请事先履行请假手续",
  ].filter(Boolean)

/** A list with more characters than these, most of a page, is summed up. */
const LONGEST_LIST = 500

/** Who attends online, or "" for a meeting without a link. A letter never has the link, which is for invitees only. */
export function onlineLine(meeting: MeetingPlan, participants: readonly Participant[]): string {
  if (!canJoinOnline(meeting)) return ""
  const names = enumerated(participants.filter((person) => isRemote(meeting, person)).map(({ name }) => name))
  const who = names === "" || names.length > LONGEST_LIST ? "可线上参会" : `${names}线上参会`
  return phrases([isOnlineOnly(meeting) ? "" : who, "参会链接另行发送"], "zh-CN")
}

/** Names the files that are attached to the meeting, or "" if it has none. */
export function filesLine(names: readonly string[]): string {
  const titles = names.map((name) => `《${name.replace(/\.\w{1,5}$/, "")}》`).join("")
  return titles && `请会前阅读会议材料${titles.length > LONGEST_LIST ? `（共${names.length}份）` : `：${titles}`}`
}

/** People by their units, or by their posts where they have none. A letter's text names nobody. */
function byUnits(listed: readonly Participant[]): string {
  // A list with one column for both has the post at the end of the unit.
  const people = listed.map(({ unit, post }) =>
    kindOfWord(unit) === "post" ? { unit: "", post: unit } : { unit, post },
  )
  const units = [...new Set(people.map(({ unit }) => unit))].filter(Boolean)
  if (enumerated(units).length > LONGEST_LIST) return "各有关单位同志"
  const posts = new Set(people.flatMap(({ unit, post }) => (unit ? [] : post)))
  const named = [enumerated([...posts].filter(Boolean)), units.length > 0 ? `${enumerated(units)}有关同志` : ""]
  return phrases(named, "zh-CN") + (posts.has("") ? (named.some(Boolean) ? "及其他有关人员" : "有关人员") : "")
}

/** The body whose own meeting a title names, as in 县人大常委会第九次会议, or "". */
export const bodyInTitle = (title: string): string =>
  /^(.{0,40}(?:常委会|委员会|领导小组|[董理监]事会))(?:\d{4}年)?(?:第.{1,5}次)?(?:全体)?会议$/.exec(title)?.[1] ?? ""

/** Who comes to a small meeting, a line for each category. `body`: the name of the body whose meeting it is, or "". */
export function attendeeLines(participants: readonly Participant[], body: string): string[] {
  const members = body && (/(?:成员|人员|委员|代表)$/.test(body) ? body : `${body}组成人员`)
  return Object.entries({ DEPUTY: "出席", OBSERVER: "列席", INVITED: "特邀" }).flatMap(([category, label]) => {
    const people = participants.filter((person) => person.category === category && !person.standsForId)
    return people.length > 0 ? `${label}：${(category === "DEPUTY" && members) || byUnits(people)}` : []
  })
}
