import { expect, test } from "vitest"
import { findingsOf } from "@/lib/workflows/late-change/rules/fewest"

test.each([
  [["a"], "warning", 0],
  [["a"], "blocksPublishing", 1],
  [[], "warning", 1],
])("with the absences %j, a single empty seat (%s) is reported %i times", (absent, severity, count) => {
  const plan = { input: { geometry: { seats: [] } }, change: { absent } }
  const findings = [{ code: "constraint_broken", kind: "noLoneSeat", severity }]
  expect(findingsOf(plan as never, { method: "leaveGap", cards: [], findings } as never).worse).toHaveLength(count)
})
