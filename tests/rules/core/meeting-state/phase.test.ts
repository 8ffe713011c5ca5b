import { expect, test } from "vitest"
import { phaseAt, usualEnd } from "@/lib/core/meeting-state/rules"
import { NO_STATE } from "@/lib/core/meeting-state/schema"
import { firstSeatShown } from "@/lib/day/attendance/rules/door"
import { runClock } from "@/lib/day/run-sheet/rules/run"

const MINUTE = 60_000
const meeting = { from: 600, to: 720 }

test.each([
  ["notBegun", 599, "notBegun", false],
  ["notBegun", 600, "inSession", true],
  ["notBegun", 720, "closed", true],
  ["doorsOpen", 590, "doorsOpen", false],
  ["doorsOpen", 610, "inSession", true],
  ["inSession", 590, "inSession", false],
  ["inSession", 800, "inSession", false],
  ["inSession", 1080, "closed", true],
  ["closed", 650, "closed", false],
  ["reopened", 730, "reopened", false],
] as const)("recorded as %s, a meeting from 600 to 720 is shown at %i as %s", (recorded, minute, phase, byClock) => {
  expect(phaseAt({ phase: recorded }, meeting, minute * MINUTE)).toEqual({ phase, byClock })
})

test.each([
  ["doorsOpen", 500, 720],
  ["doorsOpen", 730, 730],
  ["doorsOpen", 900, 720],
  ["inSession", 900, 900],
  ["inSession", 2000, 720],
] as const)("recorded as %s and closed at %i, it is proposed to end at %i", (phase, minute, end) => {
  expect(usualEnd({ ...NO_STATE, phase }, meeting, minute * MINUTE)).toBe(end * MINUTE)
})

test("a late start is told apart from an overrun", () => {
  const sheet = { ...meeting, steps: [{ id: "count", minutes: 1 }] }
  const marks = [{ nonce: "first", kind: "next", stepId: "count", minutes: 0, at: 610 * MINUTE }] as const
  expect(runClock(sheet, marks, 610 * MINUTE)).toMatchObject({ lateStart: 10 * MINUTE, over: 10 * MINUTE })
  expect(runClock(sheet, marks, 614 * MINUTE)).toMatchObject({ lateStart: 10 * MINUTE, over: 13 * MINUTE })
})

test("a door's seat plan opens on the first row that is taken in the hall, not on the rostrum", () => {
  const places = [
    [5, 1],
    [2, 9],
    [3, 9],
    [4, 9],
    [3, 12],
  ]
  const roll = { people: places.map(([x, y]) => ({ seat: { x, y } })), hall: { stage: { y: 0, height: 4 } } }
  expect(firstSeatShown(roll)).toEqual({ x: 3, y: 9 })
})
