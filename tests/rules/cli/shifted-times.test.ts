import { expect, test } from "vitest"
import { evidenceInRows } from "@/lib/cli/repair-times/evidence"
import { buildTimeline } from "@/lib/cli/repair-times/timeline"
import { newId } from "@/lib/platform/new-id"

const HOUR = 3_600_000
const seen = (day, hours) => ({ at: Date.parse(day), offset: hours * HOUR })

test.each([
  [0, [0]],
  [8, [8]],
  [5.75, [5.75]],
  [-3.5, [-3.5]],
  [8.1, []],
  [24, []],
])("a row stored %d hours before its id proves the offsets %j", (hours, proven) => {
  const row = { id: newId(), createdAt: new Date(Date.now() - hours * HOUR) }
  expect(evidenceInRows([row]).map(({ offset }) => offset / HOUR)).toEqual(proven)
})

test("in a zone with summer time, each value gets the offset of its own day", () => {
  const evidence = [seen("2026-07-01", -4), seen("2026-12-01", -5)]
  const { unshift } = buildTimeline(evidence, "America/New_York")
  expect(unshift(Date.parse("2027-01-13T09:00-05:00"))).toBe(Date.parse("2027-01-13T09:00Z"))
  expect(unshift(Date.parse("2027-07-13T09:00-04:00"))).toBe(Date.parse("2027-07-13T09:00Z"))
  expect(buildTimeline(evidence, "UTC")).toBeNull()
})

test.each([8, 5.5, -3.5])("only what was written between two moves is shifted, by %d hours", (hours) => {
  const evidence = [seen("2026-01-01", 0), seen("2026-03-01", hours), seen("2026-05-01", hours), seen("2026-07-01", 0)]
  const { isShiftedAt, unshift } = buildTimeline(evidence, "UTC")
  expect(["2026-01-02", "2026-04-01", "2026-06-30"].map((day) => isShiftedAt(Date.parse(day)))).toEqual([
    false,
    true,
    false,
  ])
  expect(unshift(0)).toBe(hours * HOUR)
})
