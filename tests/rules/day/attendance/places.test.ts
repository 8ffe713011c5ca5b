import { expect, it } from "vitest"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { buildRoll } from "@/lib/day/attendance/rules/roll"
import { person, planOf, smallHall } from "@/tests/support/paper-plan"

const people = [
  person("member", "周建国"),
  person("unnamed", "区财政局", { entryKind: "placeholder", forUnit: "区财政局" }),
  person("observer", "钱进", { category: "OBSERVER", forUnit: "区审计局" }),
]

function membersAt(kind: string, isByUnit: boolean): string[] {
  const whole = planOf(people, smallHall)
  const meeting = { ...whole.meetings[0], kind, attend: people.map(({ id }) => id), chair: [], speak: [] }
  const roll = buildRoll(meeting.id, {
    plan: { ...whole, meetings: [meeting] },
    settings: initialSettings("congress"),
    presence: new Map(),
    mandates: [],
    isByUnit,
    now: new Date(meeting.startsAt),
    version: 1,
    assembly: "congress",
    endedAt: null,
    counted: false,
  })
  return roll.people.filter(({ member }) => member).map(({ id }) => id)
}

it("counts neither an unnamed place nor an observer for a quorum", () => {
  expect(membersAt("PLENARY", true)).toEqual(["member"])
})

it("counts an unnamed place without a quorum, and an observer only at a meeting by unit", () => {
  expect(membersAt("OTHER", false)).toEqual(["member", "unnamed"])
  expect(membersAt("OTHER", true)).toEqual(["member", "unnamed", "observer"])
})
