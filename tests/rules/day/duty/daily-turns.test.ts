import { expect, test } from "vitest"
import { dailyTurns } from "@/lib/day/duty/rules/slots"

test.each([
  ["2027-03-27T09:00Z", "2027-03-29T08:00Z", [23, 24]],
  ["2027-10-30T08:00Z", "2027-11-01T09:00Z", [25, 24]],
])("turns from %s keep their time of day", (start, end, hours) => {
  const turns = dailyTurns({ from: Date.parse(start) / 60_000, to: Date.parse(end) / 60_000 }, "Europe/London")
  expect(turns.map(({ from, to }) => (to - from) / 60)).toEqual(hours)
})
