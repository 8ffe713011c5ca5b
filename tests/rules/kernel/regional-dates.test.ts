import { expect, test } from "vitest"
import { DEFAULT_PROFILE } from "@/lib/kernel/office-profile"
import { inCountryOrder } from "@/lib/kernel/when/date-order"
import { dayAfter } from "@/lib/kernel/when/days"
import { timesIn } from "@/lib/kernel/when/find"
import { readingsOf } from "@/lib/kernel/when/meaning"
import { readTyped } from "@/lib/kernel/when/typed"
import { fullDayLabel } from "@/lib/kernel/zoned"
import { LONDON, NEW_YORK, pretendProfile } from "@/tests/support/office-profile"

const around = { today: "2027-03-01", near: "2027-03-01" }

test.each([
  ...[
    "27/03/2027",
    "3/27/2027",
    "27.3.2027",
    "27/3/27",
    "27/3",
    "27 March 2027",
    "March 27",
    "27th of March",
    "Sat 27 Mar",
  ].map((typed) => [typed, "2027-03-27", "2027-03-27"]),
  ["3/4/2027", "2027-04-03", "2027-03-04"],
  ["3/4", "2027-04-03", "2027-03-04"],
  ["tomorrow", "2027-03-02", "2027-03-02"],
  ["31/02/2027", null, null],
  ["Fri 27 Mar", null, null],
])("%s is %s in London and %s in New York", (typed, british, american) => {
  pretendProfile(LONDON)
  expect(readTyped("day", typed, around)).toBe(british)
  pretendProfile(NEW_YORK)
  expect(readTyped("day", typed, around)).toBe(american)
})

test.each([
  ["9:30 am", "09:30"],
  ["5 pm", "17:00"],
  ["12 a.m.", "00:00"],
  ["noon", "12:00"],
])("%s is %s", (typed, time) => {
  expect(readTyped("time", typed, around)).toBe(time)
})

test.each([
  ["27/03/2027", "Sat 27 Mar 2027", LONDON],
  ["03/27/2027", "Sat Mar 27, 2027", NEW_YORK],
  ["2027-03-27", "Sat 27 Mar 2027", DEFAULT_PROFILE],
])("days are shown like %s and %s, and a field reads back what it shows", (figures, words, profile) => {
  pretendProfile(profile)
  expect([inCountryOrder("2027-03-27"), fullDayLabel(new Date("2027-03-27"), "UTC", "en")]).toEqual([figures, words])
  for (let nth = 0; nth < 366; nth += 1) {
    const day = dayAfter("2028-01-01", nth)
    expect(readTyped("dayAndTime", inCountryOrder(`${day} 09:30`), around)).toBe(`${day}T09:30`)
  }
})

test.each([
  ["Print badges by 3/4/2027", [["by 3/4/2027", "2027-04-03", null]]],
  ["Ring the caterer tomorrow at 5 pm", [["tomorrow at 5 pm", "2027-03-02", 1020]]],
  ["Menu due next Friday", [["due next Friday", "2027-03-12", null]]],
  ["Buy 2 markers for tomorrow's talk", []],
])("the times in %s", (line, expected) => {
  pretendProfile(LONDON)
  const context = { now: new Date("2027-03-01T10:00Z"), zone: LONDON.zone, works: () => true }
  const read = timesIn(line).flatMap((found) =>
    readingsOf(found, context).map(({ from }) => [found.words, from.day, from.minute]),
  )
  expect(read).toEqual(expected)
})
