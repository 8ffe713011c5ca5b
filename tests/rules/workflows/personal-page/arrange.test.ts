import { expect, test } from "vitest"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { arrangeLines } from "@/lib/workflows/personal-page/rules"

const line = (key: string, at: number | null, urgency: PersonLine["urgency"] = "planned"): PersonLine => ({
  at,
  urgency,
  sentence: { key, values: {} },
})
const LINES = {
  cue: line("cue", 3, "now"),
  shift: line("shift", 90),
  overdue: line("overdue", -5000, "late"),
  answer: line("answer", 1000),
  undated: line("undated", null),
}

test.each([
  ["undated answer overdue shift cue", 4320, "cue shift overdue | answer undated"],
  ["undated answer", 4320, "answer | undated"],
  ["answer shift", -30, "shift | answer"],
  ["undated", null, "undated | "],
])("%s stand around a meeting at %s as %s", (names, meeting, expected) => {
  const { leading, later } = arrangeLines(
    names.split(" ").map((name) => LINES[name]),
    meeting,
    0,
  )
  const keys = (lines: PersonLine[]) => lines.map(({ sentence }) => sentence.key).join(" ")
  expect(`${keys(leading)} | ${keys(later)}`).toBe(expected)
})
