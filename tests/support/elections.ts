import type { HeadFigures } from "@/lib/day/attendance/schema/head-count"
import { type ElectionPost, type KeptElection, USUAL_RULES } from "@/lib/day/votes/schema/election"
import { wordsFor } from "@/lib/platform/messages"

export const CHINESE_VOTES = { t: wordsFor("zh-CN", "votes"), locale: "zh-CN" } as const

/** 90 of 100 deputies are in the room. */
export const NINETY_IN: HeadFigures = {
  purpose: "vote",
  tally: { due: 100, came: 90, excused: 0, missing: 10, late: 0, out: 0, inside: 90 },
  quorum: { body: "congress", share: "twoThirds", source: "" },
  groups: [],
  excused: [],
  missing: [],
  out: [],
}

/** An approved election for one post, by default 2 副县长 with one candidate more. */
export const plainElection = (post: Partial<ElectionPost>, more: Partial<KeptElection> = {}): KeptElection => ({
  id: "election",
  meetingId: "p0",
  title: "大会选举",
  colour: "pink",
  state: "approved",
  followsId: null,
  followedIn: null,
  number: 1,
  annulledFor: "",
  figures: null,
  sheets: [],
  setup: {
    posts: [{ id: "副县长", office: "vice", round: "first", seats: 2, surplus: 1, candidates: [], ...post }],
    tellers: ["丁香", "罗雪"],
    chiefTellers: ["丁香"],
    counters: ["苏波"],
    boxOfBlock: {},
    rules: USUAL_RULES,
  },
  ...more,
})

/** The same, confirmed with these votes of 90 valid ballots. One abstains on each candidate. */
export function confirmedElection(
  votes: Record<string, number>,
  post: Partial<ElectionPost> = {},
  more: Partial<KeptElection> = {},
): KeptElection {
  const candidates = Object.fromEntries(
    Object.entries(votes).map(([name, count]) => [name, { for: count, against: 89 - count, abstain: 1 }]),
  )
  const figures = {
    id: "1",
    returned: 90,
    posts: { [post.id ?? "副县长"]: { valid: 90, void: 0, candidates, others: {} } },
  }
  const sheets = ["甲", "乙"].map((typistName) => ({ typistId: typistName, typistName, figures }))
  return plainElection(
    { candidates: Object.keys(votes), ...post },
    { state: "announced", figures: NINETY_IN, sheets, ...more },
  )
}
