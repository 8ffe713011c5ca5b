import { expect, test } from "vitest"
import { withShifts } from "@/lib/day/duty/rules/fit"
import { dutyNow } from "@/lib/day/duty/rules/on-duty"
import { repairRoster } from "@/lib/day/duty/rules/propose"
import { slotOf, spansFor } from "@/lib/day/duty/rules/slots"
import type { Shift } from "@/lib/day/duty/schema"
import {
  DUTY_CALENDAR,
  dutyOffice,
  localMinute,
  recountRoster,
  rostered,
  wholeYear,
  withIllness,
} from "@/tests/support/duty-year"

const SOUND = { gaps: 0, broken: 0, spread: 1 }
const span = (from: string, hours: number) => ({ from: localMinute(from), to: localMinute(from) + hours * 60 })
const MARCH = { ...wholeYear(2026), from: "2026-03-01", to: "2026-03-31" }

test.each([
  ["2026-02-17T08:00", 12, { day: "holiday", night: false, provisional: false }],
  ["2026-02-14T20:00", 12, { day: "workday", night: true }],
  ["2026-03-07T08:00", 24, { day: "weekend", night: true }],
  ["2026-03-09T16:00", 8, { night: false }],
  ["2035-10-01T00:00", 8, { day: "holiday", night: true, provisional: true }],
])("%s for %i hours", (from, hours, kind) => {
  expect(slotOf(span(from, hours), DUTY_CALENDAR)).toMatchObject(kind)
})

test.each([
  ["8：00、20：00", 62],
  ["00:00 24:00", 31],
  ["", false],
  ["08:00 晚上", false],
  ["25:00", false],
])("changes at “%s”", (staff, count) => {
  const spans = spansFor({ ...MARCH, staff }, "staff", "Asia/Shanghai")
  expect(spans.ok && spans.value.length).toBe(count)
})

test.each([1, 2, 3, 4, 5, 6, 7, 8])("a year with leave has no gap, breaks no rule and is even: office %i", (seed) => {
  const year = rostered(
    dutyOffice(5 + seed, 35 - seed, [2026], seed),
    wholeYear(2026, seed % 2 ? "08:00" : "08:00 20:00"),
  )
  expect(year.shifts).toHaveLength(seed % 2 ? 730 : 1095)
  expect(recountRoster(year)).toEqual(SOUND)
})

test("it stays even over the years, and a newcomer has nothing to catch up", () => {
  let facts = dutyOffice(9, 31, [2024, 2025, 2026])
  for (const year of [2024, 2025, 2026]) {
    facts = rostered(facts, wholeYear(year))
    expect(recountRoster(facts), `${year}`).toEqual(SOUND)
  }
  facts = { ...facts, members: [...facts.members, { id: "newcomer", role: "leader", since: null }] }
  for (const year of [2027, 2028]) facts = rostered(facts, wholeYear(year))
  expect([73, 74]).toContain(facts.shifts.filter(({ holderId }) => holderId === "newcomer").length)
})

test("too few people leave gaps rather than broken rules", () => {
  const { gaps, broken } = recountRoster(rostered(dutyOffice(1, 4), MARCH))
  expect({ gaps, broken }).toEqual({ gaps: 15, broken: 0 })
})

test("planning some days again with other times leaves no gap, and keeps what has begun", () => {
  const before = rostered(dutyOffice(5, 9), MARCH)
  const now = localMinute("2026-03-12T10:00")
  const after = rostered(
    before,
    { from: "2026-03-10", to: "2026-03-20", leader: "09:30", staff: "07:00 15:00 23:00" },
    now,
  )
  expect(recountRoster(after)).toMatchObject({ gaps: 0, broken: 0 })
  expect(after.shifts.filter(({ from }) => from <= now)).toEqual(before.shifts.filter(({ from }) => from <= now))
})

test("whoever falls ill on whichever shift, at most two change", () => {
  const facts = rostered(dutyOffice(4, 6), MARCH)
  for (const shift of facts.shifts) {
    const ill = withIllness(facts, shift)
    const changed = repairRoster(ill, shift.holderId ?? "", shift.from - 60)
    expect(changed.length).toBeLessThanOrEqual(2)
    expect(recountRoster(withShifts(ill, changed))).toMatchObject({ gaps: 0, broken: 0 })
  }
})

test("a shift stays with whoever has it until the next is taken, also when they fall ill", () => {
  const planned = rostered(dutyOffice(4, 6), MARCH)
  const [first, second] = planned.shifts.filter(({ role }) => role === "staff") as [Shift, Shift]
  const held = { ...first, takenAt: first.from }
  const facts = withShifts(planned, [held])
  const at = (now: number) => dutyNow(facts.shifts, "staff", now)
  expect(at(second.from - 61)).toEqual({ held, due: [], next: second })
  expect(at(second.from + 4)).toEqual({ held, due: [second], next: second })
  expect(at(second.from + 5)).toMatchObject({ held, late: second })
  expect(at(localMinute("2026-04-01T08:00")).held).toBeUndefined()
  const noon = first.from + 240
  const [kept, rest] = repairRoster(withIllness(facts, held), held.holderId ?? "", noon)
  expect(kept).toEqual({ ...held, to: noon })
  expect(rest).toMatchObject({ from: noon, to: held.to, takenAt: null })
  expect([null, held.holderId]).not.toContain(rest?.holderId)
})

test.each([
  [5, 7, "08:00", "2026-03"],
  [4, 6, "08:00", "2026-10"],
  [6, 12, "08:00 20:00", "2026-05"],
  [7, 14, "08:00 20:00", "2026-01"],
])("%i leaders and %i staff changing at %s are spread over %s", (leaders, staff, changes, month) => {
  const facts = rostered(dutyOffice(leaders, staff), {
    ...wholeYear(2026, changes),
    from: `${month}-01`,
    to: `${month}-31`,
  })
  expect(recountRoster(facts)).toEqual(SOUND)
  const uneven = facts.members.filter(({ id, role }) => {
    const usual = role === "leader" ? leaders : staff / changes.split(" ").length
    const days = facts.shifts.filter(({ holderId }) => holderId === id).map(({ from }) => from / 1440)
    const waits = days.slice(1).map((day, at) => day - (days[at] ?? 0))
    return Math.min(...waits) < usual / 2 || Math.max(...waits) > usual * 1.5
  })
  expect(uneven).toEqual([])
})

test("a new proposal leaves an agreed swap, unless its holder is on leave by then", () => {
  const planned = rostered(dutyOffice(5, 9), MARCH)
  const [first, , , fourth] = planned.shifts.filter(({ role }) => role === "staff") as [Shift, Shift, Shift, Shift]
  const mine = { ...first, holderId: fourth.holderId, swapped: true }
  const theirs = { ...fourth, holderId: first.holderId, swapped: true }
  const agreed = withShifts(planned, [mine, theirs])
  const again = rostered(agreed, MARCH)
  expect(again.shifts.filter(({ swapped }) => swapped)).toEqual([mine, theirs])
  expect(recountRoster(again)).toEqual(SOUND)
  expect(rostered(withIllness(agreed, mine), MARCH).shifts.filter(({ swapped }) => swapped)).toEqual([theirs])
})
