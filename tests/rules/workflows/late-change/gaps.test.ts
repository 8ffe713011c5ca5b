import { expect, test } from "vitest"
import { fewestMoves, findingsOf } from "@/lib/workflows/late-change/rules/fewest"

test.each([
  [["a"], "warning", 0],
  [["a"], "blocksPublishing", 1],
  [[], "warning", 1],
])("with the absences %j, a single empty seat (%s) is reported %i times", (absent, severity, count) => {
  const plan = { input: { geometry: { seats: [] } }, change: { absent } }
  const findings = [{ code: "constraint_broken", kind: "noLoneSeat", severity }]
  expect(findingsOf(plan as never, { method: "leaveGap", cards: [], findings } as never).worse).toHaveLength(count)
})

const split = { code: "delegation_split", severity: "blocksPublishing" }
const absence = { input: { geometry: { seats: [] } }, change: { absent: ["a"], ranks: [] } } as never
const solution = (method: string, moved: number, findings: object[]) => {
  const cards = [{ from: "1", to: null }, ...Array.from({ length: moved }, () => ({ from: "2", to: "1" }))]
  return { method, cards, counts: { moved }, unseated: [], findings } as never
}

test("a delegation closes up behind an absentee if it can", () => {
  const solutions = [solution("recommended", 0, [split]), solution("closeUp", 1, [])]
  expect(fewestMoves(absence, solutions)?.method).toBe("closeUp")
})

test("if locked seats prevent that, the absentee's empty seat does not block publishing", () => {
  const chosen = fewestMoves(absence, [solution("recommended", 0, [split]), solution("closeUp", 0, [split])])
  expect(findingsOf(absence, chosen as never)).toEqual({ worse: [], excused: [split] })
})

test("a delegation that moved cards divide still blocks publishing", () => {
  expect(findingsOf(absence, solution("pullReserve", 1, [split]))).toEqual({ worse: [split], excused: [] })
})
