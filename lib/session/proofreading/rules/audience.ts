import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { numberOf } from "@/lib/kernel/chinese-number"
import { isAboutOther, sentencesOf } from "./announcements"
import type { TextSlip } from "./names"
import type { TextContext } from "./text-context"

// Each comparison is returned, with `right` equal to `wrong` where the text agrees with the plan.

const EXPECTED =
  /(?<=应当?(?:到会?|出席|参会|参加)(?:本次|今天)?(?:会议|大会)?的?(?:人大)?(?:代表|委员|成员|(?:常委会)?组成人员|人员|人数)?[为是共有：: ]{0,2})(?:\d{1,5}|[一二三四五六七八九十百零两]{1,5})(?= ?[人名位])/gu

/** 245 or 二百四十五. */
function figureOf(words: string): number {
  const [hundreds = "", rest = ""] = words.includes("百") ? words.split("百") : ["0", words]
  return Number(numberOf(hundreds)) * 100 + Number(numberOf(rest.replace(/^零/, "")))
}

/** 应到245人, compared with the members whom the meeting is for. A figure that counts everybody who attends is right too. */
export function comparedHeadcounts(context: TextContext): TextSlip[] {
  const { text, kind, meeting, plan } = context
  if (kind === "agenda" || kind === "sent" || !text.includes("应")) return []
  const roster = indexRoster(plan.participants)
  const attending = meeting
    ? Array.from(resolveNumbers(meeting.scopes, roster, ["ATTEND"]), (number) => roster.people[number])
    : stillListed(plan.participants).filter(({ category }) => category === "DEPUTY")
  const members = attending.filter((person) => person?.category === "DEPUTY").length || attending.length
  if (members === 0) return []
  // Observers, one delegation and the presidium have figures of their own.
  const others = ["列席", "代表团", "主席团", "上次"].filter((word) => !meeting?.title.includes(word))
  return sentencesOf(text).flatMap(({ words, at }) =>
    [...words.matchAll(EXPECTED)]
      .filter(
        ({ index }) => !isAboutOther(words, context) && !others.some((word) => words.slice(0, index).includes(word)),
      )
      .map(({ 0: wrong, index }) => ({
        at: at + index,
        wrong,
        right: [members, attending.length].includes(figureOf(wrong)) ? wrong : String(members),
      })),
  )
}

const ADDRESS = /各位(?<=(?:^\s*(?:尊敬的)?|、)各位)(代表|委员)(?=[：:，,、]|\s*$)/gu

/** 各位代表 or 各位委员, compared with the body that meets. A sentence that addresses both is right. */
export function comparedSalutations({ text, kind, meeting, event }: TextContext): TextSlip[] {
  if (kind === "agenda" || kind === "sent" || kind === "banner") return []
  const quorum = meeting ? kindRules(meeting.kind).quorum : "event"
  const body =
    quorum === "event" ? event.settings.attendance.body : meeting?.kind === "DELEGATION" ? "congress" : quorum
  if (body !== "congress" && body !== "committee") return []
  const [right, addressed] = body === "congress" ? ["各位代表", /代表/u] : ["各位委员", /委员|组成人员/u]
  return sentencesOf(text).flatMap(({ words, at }) => {
    const [first] = words.matchAll(ADDRESS)
    if (!first) return []
    const [opening = ""] = words.slice(first.index).split(/[：:]/u)
    return { at: at + first.index, wrong: first[0], right: addressed.test(opening.slice(0, 30)) ? first[0] : right }
  })
}
