import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import type { EventSettings } from "@/lib/core/events/schema"
import { SHARES, type Share } from "@/lib/core/events/schema/shares"
import { kindRules } from "@/lib/core/meetings/schema/kinds"

export const BODIES = ["congress", "committee", "presidium"] as const
export type QuorumBody = (typeof BODIES)[number]
export type QuorumRule = { readonly body: QuorumBody; readonly share: Share; readonly source: string }

/** 法定人数 by law or custom. Sources are cited in their own language. */
export const LEGAL_QUORUM: Readonly<Record<QuorumBody, QuorumRule>> = {
  congress: { body: "congress", share: "twoThirds", source: "《地方组织法》第十四条" },
  committee: { body: "committee", share: "moreThanHalf", source: "《地方组织法》第五十一条" },
  // No law names a quorum for the presidium. With fewer it could decide nothing (全国人民代表大会议事规则 art. 9).
  presidium: { body: "presidium", share: "moreThanHalf", source: "通行做法，法律未规定主席团会议的出席人数" },
}

/** 过半数: more than half of all members in office, not of those present (地方组织法 art. 25). */
export const majorityOf = (inOffice: number): number => Math.floor(inOffice / 2) + 1

const FRACTIONS = { twoThirds: [2, 3], threeQuarters: [3, 4], fourFifths: [4, 5] } as const

/** The fewest people who are this share of all members. 以上 includes the number itself; nobody is never enough. */
export function neededFor(share: Share, inOffice: number): number {
  if (share === "moreThanHalf") return majorityOf(inOffice)
  const [parts, whole] = FRACTIONS[share]
  return Math.max(1, Math.ceil((inOffice * parts) / whole))
}

type QuorumSettings = Pick<EventSettings, "attendance" | "eventType">

/** The quorum of a kind of meeting in an event; null when it has none. */
export function quorumRuleOf(kind: string, { attendance: settings, eventType }: QuorumSettings): QuorumRule | null {
  const of = kindRules(kind).quorum
  if (of === "none") return null
  const body = of === "event" ? settings.body : of
  const share = settings.localQuorum[body]
  // No law applies to an ordinary event. Like a committee, it counts the members who are called to the meeting.
  if (!ASSEMBLIES[eventType].followsCongressRules)
    return share === "" ? null : { body: "committee", share, source: settings.localSource }
  // Local rules may ask for more than the law, never for less.
  return share === "" || SHARES.indexOf(share) <= SHARES.indexOf(LEGAL_QUORUM[body].share)
    ? LEGAL_QUORUM[body]
    : { body, share, source: settings.localSource }
}

/** How many must be present at a plenary meeting of an event. */
export function quorumOf(inOffice: number, settings: QuorumSettings): number {
  const rule = quorumRuleOf("PLENARY", settings)
  return rule && inOffice > 0 ? neededFor(rule.share, inOffice) : 0
}

/** Whether so many are enough, and how many votes a decision needs. */
export function judgeQuorum(share: Share, inOffice: number, present: number) {
  const needed = neededFor(share, inOffice)
  return { needed, missing: Math.max(0, needed - present), met: present >= needed, majority: majorityOf(inOffice) }
}
