import { expect, test } from "vitest"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { meetingsIn } from "@/lib/schedule/conflicts/rules/meetings-in"
import { refusingFindings } from "@/lib/schedule/conflicts/rules/refusing"
import { meeting, planOf } from "./plans"
import { generator } from "./random-plan"

const many = (count: number, roomId: string, people: string, more: Partial<MeetingPlan> = {}): MeetingPlan[] =>
  Array.from({ length: count }, (_, at) => meeting(`m${at}`, "09:00-10:00", roomId, people, more))

const clashes = (meetings: MeetingPlan[], gathered = true) =>
  findConflicts(planOf(meetings), undefined, gathered).filter(({ kind }) => /^(room_taken|person_twice)$/.test(kind))

test("twenty meetings at once are told pair by pair", () => {
  expect(clashes(many(20, "A", ""))).toHaveLength(190)
  expect(clashes(many(20, "", "p"))).toHaveLength(190)
})

test.each([
  ["in one room", many(1000, "A", ""), "room_taken", []],
  ["for the same people", many(1000, "", "p q"), "person_twice", ["p", "q"]],
  ["in one room and for the same people", many(1000, "A", "p q"), "room_taken", ["p", "q"]],
  [
    "inside one meeting, in its room",
    [meeting("all", "08:00-11:00", "A", "p"), ...many(1000, "A", "p", { parentId: "all" })],
    "room_taken",
    ["p"],
  ],
  [
    "inside one meeting, for its people",
    [meeting("all", "08:00-11:00", "", "p"), ...many(1000, "", "p", { parentId: "all" })],
    "person_twice",
    ["p"],
  ],
])("a thousand meetings at once %s are one finding that names them all", (_, meetings, kind, people) => {
  const found = clashes(meetings)
  expect(found).toMatchObject([{ kind, crowd: 1000, minutes: 60, people }])
  expect(found.map((finding) => meetingsIn(finding).size)).toEqual([1000])
})

test("a clash at another hour stays a finding of its own", () => {
  const later = [meeting("x", "14:00-15:00", "A", "p"), meeting("y", "14:30-15:30", "A", "")]
  expect(clashes([...many(21, "A", "p"), ...later])).toMatchObject([{ crowd: 21 }, { a: "x", b: "y", minutes: 30 }])
})

test("in random plans, crowds name the same meetings as the pairs do, and only pairs that clash", () => {
  const clock = (minutes: number): string => `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`
  let crowds = 0
  for (let seed = 1; seed <= 30; seed += 1) {
    const next = generator(seed)
    const meetings = Array.from({ length: 120 }, (_, at) => {
      const from = next(4) === 0 ? 480 + next(70) * 10 : 540 + next(3) * 10
      const span = `${clock(from)}-${clock(from + 10 + next(9) * 10)}`
      return meeting(`m${at}`, span, ["A", "B", "", ""][next(4)] ?? "", ["p", "q", "p q", "r", ""][next(5)] ?? "")
    })
    const [gathered, single] = [clashes(meetings), clashes(meetings, false)]
    const named = (found: typeof single) => new Set(found.flatMap((finding) => [...meetingsIn(finding)]))
    const pairs = new Set(single.flatMap(({ a, b }) => [`${a} ${b}`, `${b} ${a}`]))
    expect(named(gathered)).toEqual(named(single))
    expect(gathered.flatMap((finding) => finding.pairs).filter(({ a, b }) => !pairs.has(`${a} ${b}`))).toEqual([])
    crowds += gathered.filter((finding) => "crowd" in finding).length
  }
  expect(crowds).toBeGreaterThan(30)
})

test.each([
  [22, 21, false],
  [21, 20, false],
  [20, 21, true],
  [21, 22, true],
])("from %d meetings in one room and hour to %d: is saving refused?", (before, after, refused) => {
  expect(refusingFindings(planOf(many(before, "A", "")), planOf(many(after, "A", ""))).length > 0).toBe(refused)
})
