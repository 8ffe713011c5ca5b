import { expect, test } from "vitest"
import { lookAlikeNames } from "@/lib/core/names/rules/look-alike"
import { peopleChecks } from "@/lib/core/people/checks"
import { recorderChecks } from "@/lib/day/run-sheet/checks"
import { unplannedMeals } from "@/lib/schedule/conflicts/rules/meals/unplanned"
import { besideHoles } from "@/lib/seating/rules/holes"
import { member, rows, seatsFrom } from "@/tests/rules/seating/constraints/small"
import { cleanEvent, meeting, NINE } from "./clean-event"
import { cleanDay } from "./day-faults"

// Where a check ends: what is nearly its fault, and is not reported.

test.each([
  ["王建国 李明 王健国", "王建国 王健国"],
  ["张士林 张土林 汪伟 王伟", "张士林 张土林 汪伟 王伟"],
  ["王建国 王建国", ""],
  ["王建国 王建军", ""],
  ["王建国 汪健国", ""],
  ["王建 王健国", ""],
])("names that look alike among %s", (names, alike) => {
  expect(lookAlikeNames(names.split(" ")).join(" ")).toBe(alike)
})

test("names that look alike in different delegations are not reported", () => {
  const event = cleanEvent()
  event.plan.participants.push(member("王健国", "g1", { groupName: "第二代表团" }))
  expect(peopleChecks.find(event)).toEqual([])
})

test.each([
  ["a1 . a2 a3 . .", [], "a1"],
  ["a1 . . a2 . .", [], "a1"],
  ["a1 . a2 a3 . .", ["0/1/1"], ""],
  ["a1 . b1 b2 . .", [], ""],
  [". a1 a2 . . .", [], ""],
  ["a1 a2 a3 . . a4", [], ""],
])("holes in a second row %s with an aisle after four seats, keeping %j", (row, kept, beside) => {
  const hall = rows([4, 2], [4, 2])
  const seats = seatsFrom(hall, `a8 . a9 / ${row}`)
  const people = seats.map(({ participationId: id }) => member(id, id.charAt(0)))
  const holds = kept.map((seatId) => ({ seatId, forParticipationId: "a1" }))
  expect(
    besideHoles(hall, { seats, holds }, people)
      .map(({ id }) => id)
      .join(),
  ).toBe(beside)
})

test.each<[string, Record<number, string>, string[]]>([
  ["morning and afternoon", { 9: "PLENARY", 15: "PLENARY" }, ["午餐"]],
  ["morning, afternoon and evening", { 9: "PLENARY", 15: "PLENARY", 20: "OTHER" }, ["午餐", "晚餐"]],
  ["a lunch in between", { 9: "PLENARY", 12: "MEAL", 15: "PLENARY" }, []],
  ["the morning alone", { 8: "PLENARY", 11: "PLENARY" }, []],
  ["only registration before noon", { 9: "REGISTRATION", 15: "PLENARY" }, []],
  ["two days", { 9: "PLENARY", 39: "PLENARY" }, []],
])("meals to plan for %s", (_, kinds, meals) => {
  const meetings = Object.entries(kinds).map(([hour, kind]) => meeting(hour, "", kind, NINE + (Number(hour) - 9) * 60))
  expect(unplannedMeals(meetings, cleanEvent().event).map(({ name }) => name)).toEqual(meals)
})

test("a recorder in the run sheet does as well as a task", () => {
  const day = cleanDay()
  day.work.pop()
  expect(recorderChecks.find(day).map(({ meetingIds }) => meetingIds)).toEqual([["m11"]])
  day.sheets.push(...day.sheets.slice(0, 1).map((sheet) => ({ ...sheet, meetingId: "m11" })))
  expect(recorderChecks.find(day)).toEqual([])
})
