import { describe, expect, it } from "vitest"
import { instantOf, stampOf } from "@/lib/kernel/zoned"
import {
  isOverdue,
  keyTaskGaps,
  type MeetingForTasks,
  missingKeyTasks,
  type TaskForRules,
} from "@/lib/session/tasks/rules/key-tasks"

const plenary: MeetingForTasks = {
  id: "m1",
  title: "第一次全体会议",
  kind: "PLENARY",
  startsAt: new Date("2027-01-13T00:30:00Z"),
  cancelled: false,
}
const meal: MeetingForTasks = { ...plenary, id: "m2", kind: "MEAL" }
const cancelled: MeetingForTasks = { ...plenary, id: "m3", cancelled: true }
const task = (kind: TaskForRules["kind"], ownerId: string | null = "p1"): TaskForRules => ({
  meetingId: "m1",
  kind,
  ownerId,
})

const EARLY = new Date("2026-12-01T00:00Z")
const calendar = { zone: "Asia/Shanghai", works: () => true }

describe("key tasks of a plenary", () => {
  it.each([
    ["none yet", [], ["NOTICE", "MATERIALS", "NAME_CARDS"]],
    ["one there", [task("NOTICE")], ["MATERIALS", "NAME_CARDS"]],
    ["all there", [task("NOTICE"), task("MATERIALS"), task("NAME_CARDS")], []],
    [
      "those of another meeting do not count",
      [{ ...task("NOTICE"), meetingId: "m9" }],
      ["NOTICE", "MATERIALS", "NAME_CARDS"],
    ],
  ])("%s", (_, tasks, kinds) => {
    expect(missingKeyTasks([plenary, meal, cancelled], tasks, calendar, EARLY).map((planned) => planned.kind)).toEqual(
      kinds,
    )
  })

  it.each([
    ["08:30", ["2027-01-06 08:30", "2027-01-12 14:30", "2027-01-12 17:30"]],
    // Papers eighteen and cards fourteen hours before: both in the night.
    ["14:30", ["2027-01-06 14:30", "2027-01-12 17:30", "2027-01-12 17:30"]],
    ["18:30", ["2027-01-06 17:30", "2027-01-12 17:30", "2027-01-12 17:30"]],
  ])("of a plenary at %s are due in office hours: a week, eighteen and fourteen hours before", (time, due) => {
    const meeting = { ...plenary, startsAt: instantOf("2027-01-13", time, calendar.zone) }
    const planned = missingKeyTasks([meeting], [], calendar, EARLY)
    expect(planned.map(({ dueAt }) => dueAt && stampOf(dueAt, calendar.zone))).toEqual(due)
  })

  it("are not overdue when they are given late", () => {
    const [notice] = missingKeyTasks([plenary], [], calendar, new Date("2027-01-07T10:30+08:00"))
    expect(notice?.dueAt).toEqual(new Date("2027-01-10T09:30+08:00"))
  })

  it("have no due time while the meeting has none", () => {
    expect(missingKeyTasks([{ ...plenary, startsAt: null }], [], calendar, EARLY)[0]?.dueAt).toBeNull()
  })
})

describe("readiness", () => {
  it.each([
    ["all owned", [task("NOTICE"), task("MATERIALS"), task("NAME_CARDS")], []],
    ["one without owner", [task("NOTICE"), task("MATERIALS", null), task("NAME_CARDS")], [["MATERIALS", false]]],
    ["one missing", [task("NOTICE"), task("MATERIALS")], [["NAME_CARDS", true]]],
    [
      "a second, owned task of the kind is enough",
      [task("NOTICE", null), task("NOTICE"), task("MATERIALS"), task("NAME_CARDS")],
      [],
    ],
  ])("%s", (_, tasks, gaps) => {
    expect(keyTaskGaps([plenary, meal, cancelled], tasks).map((gap) => [gap.kind, gap.missing])).toEqual(gaps)
  })
})

describe("overdue", () => {
  const now = new Date("2027-01-10T00:00:00Z")
  it.each([
    ["past and open", "OPEN", "2027-01-09T23:59:00Z", true],
    ["past but done", "DONE", "2027-01-09T23:59:00Z", false],
    ["due this very moment", "ACCEPTED", "2027-01-10T00:00:00Z", false],
    ["no due time", "OPEN", null, false],
  ] as const)("%s", (_, status, dueAt, expected) => {
    expect(isOverdue({ status, dueAt }, now)).toBe(expected)
  })
})
