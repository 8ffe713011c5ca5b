import { expect, it } from "vitest"
import { candidateRange, nextRoundOf } from "@/lib/day/votes/rules/candidates"
import { countBallots } from "@/lib/day/votes/rules/count"
import { ballotCount } from "@/lib/day/votes/schema/count"
import type { ElectionPost } from "@/lib/day/votes/schema/election"
import { wordsFor } from "@/lib/platform/messages"
import { tryMistypedCounts } from "@/tests/support/count-sheets"

const countOf = (seats: number, votes: Record<string, number>, others = {}, head = {}) => {
  const candidates = Object.fromEntries(
    Object.entries(votes).map(([name, count]) => [name, { for: count, against: 90 - count }]),
  )
  const boxes = [{ id: 1, returned: 90, posts: { post: { valid: 90, candidates, others } } }]
  return countBallots(
    ballotCount.parse({
      members: 100,
      present: 90,
      issued: 90,
      posts: [{ id: "post", seats, candidates: Object.keys(votes) }],
      boxes,
      ...head,
    }),
  )
}

it.each([
  ["more than half of all", 1, { a: 51, b: 39 }, {}, ["a"], [], 0],
  ["half of all, most of those present", 1, { a: 50, b: 40 }, {}, [], [], 1],
  ["more majorities than seats", 2, { a: 55, b: 65, c: 60 }, {}, ["b", "c"], [], 0],
  ["a tie for the last seat", 2, { a: 70, b: 55, c: 55 }, {}, ["a"], ["b", "c"], 1],
  ["a tie among the elected", 2, { a: 70, b: 70, c: 30 }, {}, ["a", "b"], [], 0],
  ["a tie without a majority", 2, { a: 80, b: 45, c: 45 }, {}, ["a"], [], 1],
  ["all tied", 2, { a: 60, b: 60, c: 60 }, {}, [], ["a", "b", "c"], 2],
  ["a write-in", 1, { a: 30 }, { z: 60 }, ["z"], [], 0],
])("%s", (_, seats, votes, others, elected, tied, open) => {
  expect(countOf(seats, votes, others)).toMatchObject({ faults: [], posts: [{ elected, tied, open }] })
})

it.each([
  ["too_many_marks", 10, countOf(1, { a: 60, b: 40 })],
  ["write_in_is_candidate", 2, countOf(1, { a: 60 }, { a: 2 })],
  ["write_in_exceeds_valid", 1, countOf(2, { a: 60 }, { z: 91 })],
  ["returned_exceeds_issued", 1, countOf(1, { a: 60 }, {}, { present: 89, issued: 89 })],
  ["issued_not_present", 2, countOf(1, { a: 60 }, {}, { issued: 92 })],
  ["no_quorum", -10, countOf(1, { a: 90 }, {}, { members: 150 })],
  ["present_exceeds_members", 1, countOf(1, { a: 60 }, {}, { members: 89 })],
  [
    "candidate_missing",
    -90,
    countOf(1, { a: 60 }, {}, { posts: [{ id: "post", seats: 1, candidates: ["a", "constructor"] }] }),
  ],
  ["candidate_unknown", 90, countOf(1, { a: 60, b: 1 }, {}, { posts: [{ id: "post", seats: 1, candidates: ["a"] }] })],
  ["post_missing", -90, countOf(1, { a: 60 }, {}, { boxes: [{ id: 1, returned: 90, posts: {} }] })],
])("%s by %i elects nobody, and has words", (code, difference, counted) => {
  expect(counted).toMatchObject({ faults: [{ code, difference }], posts: [{ elected: [] }] })
  expect(wordsFor("en", "refusals").has(`count_${code}`)).toBe(true)
})

it("finds each of 10,000 wrong figures, and none in counts that are right", () => {
  expect(tryMistypedCounts(10_000)).toEqual({ missed: 0, falseAlarms: 0 })
})

it.each([
  ["chief", "first", 1, 1, 2],
  ["vice", "first", 6, 7, 9],
  ["member", "first", 31, 35, 37],
  ["member", "again", 2, 3, 3],
  ["deputy", "first", 10, 12, 15],
  ["vice", "byElection", 1, 1, Number.POSITIVE_INFINITY],
] as const)("%s, %s, %i seats: %i to %d candidates", (office, round, seats, least, most) => {
  expect(candidateRange({ office, round, seats })).toEqual({ least, most })
})

it.each([
  ["first", "vice", 2, { a: 70, b: 60, c: 30 }, null],
  ["first", "vice", 2, { a: 70, b: 55, c: 55 }, { round: "runOff", seats: 1, candidates: ["b", "c"] }],
  ["first", "vice", 2, { a: 80, b: 40, c: 45 }, { round: "again", seats: 1, candidates: ["c", "b"] }],
  ["preliminary", "chief", 1, { a: 10, b: 55, c: 25 }, { round: "first", seats: 1, candidates: ["b", "c"] }],
  [
    "preliminary",
    "chief",
    1,
    { a: 20, b: 45, c: 20, d: 5 },
    { round: "preliminary", seats: 1, shortlisted: ["b"], candidates: ["a", "c"] },
  ],
] as const)("after a %s round for a %s, %i seats, %j", (round, office, seats, votes, next) => {
  const post = { id: "post", round, office, seats, candidates: Object.keys(votes) }
  expect(countOf(seats, votes).posts.map((result) => nextRoundOf(post, result))).toEqual([next && { ...post, ...next }])
})

const runOff = (seats: number, votes: Record<string, number>, others = {}, head = {}) =>
  countOf(seats, votes, others, {
    posts: [{ id: "post", seats, candidates: Object.keys(votes), runOff: true }],
    ...head,
  })

it.each([
  ["more votes win without a majority", runOff(1, { a: 38, b: 43 }), ["b"], [], 0],
  ["the rules may ask for a majority again", runOff(1, { a: 38, b: 43 }, {}, { runOffNeedsMajority: true }), [], [], 1],
  ["a second tie", runOff(1, { a: 40, b: 40 }), [], ["a", "b"], 1],
  ["three for two seats", runOff(2, { a: 30, b: 45, c: 30 }), ["b"], ["a", "c"], 1],
  ["nobody is elected without a vote", runOff(1, { a: 0, b: 0 }), [], [], 1],
  ["only the tied can win", runOff(1, { a: 20, b: 25 }, { z: 30 }), ["b"], [], 0],
])("a run-off: %s", (_, counted, elected, tied, open) => {
  expect(counted).toMatchObject({ faults: [], posts: [{ elected, tied, open }] })
})

/** Two boxes of 50 ballots, with these write-ins. */
const writtenIn = (candidate: string, ...others: Record<string, number>[]) =>
  countBallots(
    ballotCount.parse({
      members: 100,
      present: 100,
      issued: 100,
      posts: [{ id: "post", seats: 1, candidates: [candidate] }],
      boxes: others.map((own, id) => ({
        id,
        returned: 50,
        posts: { post: { valid: 50, candidates: { [candidate]: { for: 20, against: 30 } }, others: own } },
      })),
    }),
  )

it.each([
  ["罗雪", "罗　雪", "罗雪"],
  ["罗 雪 ", "罗雪", "罗雪"],
  ["阿依古丽·买买提", "阿依古丽 买买提", "阿依古丽·买买提"],
  ["阿依古丽•买买提", "阿依古丽·买买提", "阿依古丽·买买提"],
  ["王伟(东山)", "王　伟（东山）", "王伟(东山)"],
  ["Li Na", "ＬＩ ＮＡ", "Li Na"],
])("the write-ins %s and %s are one person", (first, second, name) => {
  expect(writtenIn("何立秋", { [first]: 30 }, { [second]: 30 })).toEqual({
    faults: [],
    posts: [{ id: "post", elected: [name], tied: [], open: 0, votes: { [name]: 60, 何立秋: 40 } }],
  })
})

it("keeps namesakes apart, and asks where a write-in may be either", () => {
  expect(writtenIn("王伟（城关）", { "王伟（东山）": 30 }, { "王伟（西河）": 30 })).toMatchObject({
    faults: [],
    posts: [{ elected: [] }],
  })
  expect(writtenIn("何立秋", { "罗雪（女）": 30 }, { 罗雪: 30 }).faults).toEqual([
    { code: "write_in_ambiguous", box: "1", post: "post", difference: 30, candidate: "罗雪" },
  ])
})

it.each([
  ["vice", "first", 6, 1, 7, 7],
  ["member", "first", 30, 4, 34, 34],
  ["vice", "byElection", 2, 0, 2, 2],
  ["deputy", "first", 10, 3, 12, 15],
  ["chief", "first", 1, 0, 1, 2],
] as const)(
  "%s, %s, %i seats and %i more by the rules: %i to %i candidates",
  (office, round, seats, surplus, least, most) => {
    expect(candidateRange({ office, round, seats, surplus })).toEqual({ least, most })
  },
)

it("cuts the list to the number of the rules, and keeps that within the law for fewer seats", () => {
  const next = (post: Omit<ElectionPost, "id" | "candidates">, votes: Record<string, number>) =>
    countOf(post.seats, votes).posts.map((result) =>
      nextRoundOf({ ...post, id: "post", candidates: Object.keys(votes) }, result),
    )[0]
  const ten = { a: 80, b: 70, c: 60, d: 50, e: 40, f: 30, g: 20, h: 10, i: 5, j: 1 }
  expect(next({ office: "vice", round: "preliminary", seats: 6, surplus: 1 }, ten)).toMatchObject({
    round: "first",
    candidates: [..."abcdefg"],
  })
  expect(next({ office: "member", round: "first", seats: 5, surplus: 2 }, ten)).toMatchObject({
    round: "again",
    seats: 2,
    surplus: 1,
    candidates: [..."def"],
  })
})
