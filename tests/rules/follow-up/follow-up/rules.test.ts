import fc from "fast-check"
import { expect, test } from "vitest"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { readDue } from "@/lib/follow-up/follow-up/rules/deadline"
import { type LampFacts, lampOf } from "@/lib/follow-up/follow-up/rules/lamp"
import { recounted } from "@/lib/follow-up/follow-up/rules/recount"
import { daysLate, itemStateOf } from "@/lib/follow-up/follow-up/rules/standing"
import type { Step, StepKind } from "@/lib/follow-up/follow-up/schema/item"
import { dayAfter } from "@/lib/kernel/when/days"

/** A Monday. */
const START = "2025-03-03"
const step = (kind: StepKind, day: string, due: string | null = null): Step => {
  return { kind, day, knownOn: day, due, firstDue: null, unitId: "unit", ownerId: null, ownerName: "" }
}
const opened = step("open", START, "2025-03-21")
const accepted = [opened, step("accept", START)]
const point = { checkPoints: [{ day: "2025-03-10", text: "" }] }
const helper = { id: "h", unitId: "u", personId: null, name: "", due: "2025-03-10", answeredOn: null }

test.each<[string, Step[], Partial<LampFacts>, string]>([
  [START, [opened], {}, "none"],
  ["2025-03-04", [opened], {}, "yellow unaccepted 1"],
  ["2025-03-05", [opened], {}, "red unaccepted 2"],
  ["2025-03-17", accepted, {}, "none"],
  ["2025-03-18", accepted, {}, "blue near 3"],
  ["2025-03-21", accepted, {}, "blue near 0"],
  ["2025-03-25", accepted, {}, "red overdue 2"],
  ["2025-03-25", [...accepted, step("askExtension", "2025-03-20", "2025-04-30")], {}, "red overdue 2"],
  ["2025-03-25", [...accepted, step("extend", "2025-03-20", "2025-04-30")], {}, "none"],
  ["2025-03-25", [...accepted, step("done", "2025-03-20")], {}, "none"],
  ["2025-03-12", [...accepted, step("done", "2025-03-10"), step("sendBack", "2025-03-11")], {}, "yellow sendBack 0"],
  ["2025-03-10", accepted, point, "none"],
  ["2025-03-11", accepted, point, "yellow checkPoint 8"],
  ["2025-03-11", [...accepted, step("progress", "2025-03-07")], point, "none"],
  ["2025-03-12", accepted, { helpers: [helper] }, "yellow helperLate 2"],
  ["2025-03-12", accepted, { ownerGone: true }, "yellow ownerGone 0"],
])("the lamp on %s, case %#", (day, steps, more, expected) => {
  const lamp = lampOf({ ...itemStateOf(steps), helpers: [], checkPoints: [], ownerGone: false, ...more }, day, {})
  expect(lamp ? `${lamp.colour} ${lamp.why} ${lamp.days}` : "none").toBe(expected)
})

test.each([
  ["15个工作日", "2025-03-24"],
  ["15 working days", "2025-03-24"],
  ["3个月", "2025-06-03"],
  ["2025-03-15", "2025-03-15"],
  ["3月20日前", "2025-03-20"],
  ["下周五", "2025-03-14"],
  ["尽快", "item_due_unread"],
  ["2025-02-30", "item_due_unread"],
  ["", "item_due_unread"],
])("the deadline “%s” is %s", (written, expected) => {
  const read = readDue(written, { saidOn: START, ownDays: {} })
  expect(read.ok ? read.value.due : read.refusal.code).toBe(expected)
})

test("an extension never improves the lateness against the first date", () => {
  const days = fc.integer({ min: 1, max: 60 })
  let late = 0
  fc.assert(
    fc.property(fc.array(days, { minLength: 1, maxLength: 4 }), days, (lengths, doneAfter) => {
      const extensions = lengths.map((_, at) =>
        step(
          "extend",
          START,
          dayAfter(
            "2025-03-21",
            lengths.slice(0, at + 1).reduce((a, b) => a + b),
          ),
        ),
      )
      const day = dayAfter(START, doneAfter)
      for (const end of [[], [step("done", day), step("close", day)]]) {
        const plain = itemStateOf([...accepted, ...end])
        const extended = itemStateOf([...accepted, ...extensions, ...end])
        expect([extended.firstDue, daysLate(extended, day), extended.ending === "onTime"]).toEqual([
          plain.firstDue,
          daysLate(plain, day),
          plain.ending === "onTime",
        ])
        if (extended.ending === "extended") late += 1
      }
    }),
    { seed: 32, endOnFailure: true },
  )
  expect(late).toBeGreaterThan(10)
})

test("another calendar moves a counted deadline later, never earlier", () => {
  const calendar = fc.dictionary(
    fc.integer({ min: 1, max: 40 }).map((days) => dayAfter(START, days)),
    fc.boolean(),
  )
  let moved = 0
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 20 }), calendar, (amount, ownDays) => {
      const counting = { from: START, period: { amount, unit: "workingDays" as const } }
      const { due } = countPeriod(START, counting.period)
      const anew = countPeriod(START, counting.period, ownDays).due
      const dates = recounted({ firstDue: due, due, steps: [{ kind: "open", due, counting }] }, ownDays)
      expect(dates).toEqual(anew > due ? { firstDue: anew, due: anew } : null)
      if (dates) moved += 1
    }),
    { seed: 32, endOnFailure: true },
  )
  expect(moved).toBeGreaterThan(5)
})
