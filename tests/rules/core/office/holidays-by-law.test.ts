import chineseDays from "chinese-days"
import { expect, test } from "vitest"
import { daysOffByLaw } from "@/lib/core/office/rules/holidays-by-law"
import { provisionalYears, workingDay } from "@/lib/core/office/rules/working-day"
import { festivalDay } from "@/lib/kernel/when/festivals"

test.each([
  ["2027-02-04", ""],
  ["2027-02-05", "春节"],
  ["2027-02-06", "春节"],
  ["2027-02-08", "春节"],
  // 初一 and 初二 fall on a weekend, and are made up.
  ["2027-02-10", "春节"],
  ["2027-02-11", ""],
  ["2027-04-05", "清明节"],
  ["2027-06-09", "端午节"],
  ["2027-09-15", "中秋节"],
  ["2028-01-25", "春节"],
  ["2028-04-04", "清明节"],
  // The year has a second fifth month, which has no festival.
  ["2028-06-27", ""],
  // 中秋 is on 3 October, a day that is off anyway.
  ["2028-10-05", "中秋节"],
  ["2028-10-06", ""],
  ["2033-01-31", "春节"],
])("without a notice, %s is the holiday %j", (day, name) => {
  expect(workingDay(day)).toMatchObject({ works: name === "", name })
})

test.each([2025, 2026])("every day that the law gives in %i is off in that year's notice", (year) => {
  const days = [...daysOffByLaw(year).keys()]
  expect(days.length).toBeGreaterThanOrEqual(13)
  expect(days.filter((day) => workingDay(day).works)).toEqual([])
})

test("the festivals of the lunar and solar calendar lie in the announced holidays of 2008 to 2026", () => {
  const days = Array.from({ length: 19 }, (_, at) =>
    (["春节", "清明节", "端午节", "中秋节"] as const).map((name) => festivalDay(name, 2008 + at)),
  ).flat()
  expect(days.filter((day) => !chineseDays.isHoliday(`${day}T12:00`))).toEqual([])
})

test("a year is provisional until the calendar or the office has its notice", () => {
  expect(provisionalYears("2026-12-20", "2026-12-31", {})).toEqual([])
  expect(provisionalYears("2041-01-10", "2040-12-20", { "2041-10-01": false })).toEqual([2040, 2041])
  expect(provisionalYears("2040-12-20", "2041-01-10", { 2041: [] })).toEqual([2040])
})
