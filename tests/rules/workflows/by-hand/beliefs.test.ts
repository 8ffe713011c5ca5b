import { expect, test } from "vitest"
import { possibleBeliefs } from "@/lib/core/notices/rules/heard"
import type { HeardRow } from "@/lib/core/notices/schema/heard"
import { standingRemarks } from "@/lib/workflows/publishing/rules/news"

/** "a1* a2": the fact a had the value 1, the text of its change was copied, and it changed again from 2. */
const rows = (history: string, read: (value: string) => unknown): HeardRow[] =>
  history.split(" ").map((step, at) => ({
    part: "part",
    key: step[0],
    value: read(step[1]),
    round: String(at),
    copiedFor: step.endsWith("*") ? ["group"] : [],
  }))

test.each([
  ["a1 a2", { a: [1] }],
  ["a1*", { a: [1] }],
  ["a1* a2 a3", { a: [1, 2] }],
  ["a1 a2* a3", { a: [1, 3] }],
  ["a1* a1", { a: [1] }],
  ["a1* a2* a1", { a: [1, 2] }],
  ["a1 b5* a2 b6", { a: [1], b: [5, 6] }],
])("after %s somebody may believe %j", (history, expected) => {
  expect(Object.fromEntries(possibleBeliefs(rows(history, Number)))).toEqual(expected)
})

test.each([
  ["a1 a2", ["2"]],
  ["a1 b2", ["1", "2"]],
  ["a1 a-", []],
  ["a1* a-", ["-"]],
  ["a-", ["-"]],
  ["a1 a2 a-", ["1"]],
])("of the remarks %s, where - takes one back, %j stand", (history, expected) => {
  const all = rows(history, (text) => ({ words: { "zh-CN": text, en: text }, ends: text === "-" }))
  const standing = standingRemarks(all, { now: new Date(0), meetings: [], absences: [] })
  expect(standing.map(({ words }) => words.en)).toEqual(expected)
})
