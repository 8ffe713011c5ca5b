import { RRuleTemporal } from "rrule-temporal"
import { describe, expect, it, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import {
  EVERY,
  type Every,
  type Repeat,
  repeatFrom,
  repeatOfRule,
  repeatOnDay,
  ruleTextOf,
} from "@/lib/schedule/bookings/rules/repeat"
import { oftenWords } from "@/lib/schedule/bookings/rules/repeat-words"

/** The days a rule gives, by the library the bookings are expanded with. */
const daysOf = (day: string, rule: string): string[] =>
  new RRuleTemporal({ rruleString: `DTSTART:${day.replaceAll("-", "")}T090000Z\nRRULE:${rule}` })
    .all()
    .map((date) => date.toString().slice(0, 10))

const times = (count: number): Pick<Repeat, "end"> => ({ end: { by: "count", count } })

describe("a simple choice becomes a rule", () => {
  it.each<[Every, string, Partial<Repeat>, string, string[]]>([
    ["day", "2027-01-12", { interval: 2 }, "FREQ=DAILY;INTERVAL=2", ["2027-01-12", "2027-01-14", "2027-01-16"]],
    ["workday", "2027-01-15", {}, "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR", ["2027-01-15", "2027-01-18", "2027-01-19"]],
    ["week", "2027-01-12", {}, "FREQ=WEEKLY;BYDAY=TU", ["2027-01-12", "2027-01-19", "2027-01-26"]],
    [
      "week",
      "2027-01-12",
      { interval: 2, weekdays: ["TH", "TU"] },
      "FREQ=WEEKLY;INTERVAL=2;BYDAY=TU,TH",
      ["2027-01-12", "2027-01-14", "2027-01-26"],
    ],
    ["monthDay", "2027-01-31", {}, "FREQ=MONTHLY;BYMONTHDAY=31", ["2027-01-31", "2027-03-31", "2027-05-31"]],
    ["monthWeekday", "2027-01-12", {}, "FREQ=MONTHLY;BYDAY=2TU", ["2027-01-12", "2027-02-09", "2027-03-09"]],
    ["monthWeekday", "2027-02-23", {}, "FREQ=MONTHLY;BYDAY=4TU", ["2027-02-23", "2027-03-23", "2027-04-27"]],
    [
      "monthWeekday",
      "2027-02-23",
      { weeks: [-1] },
      "FREQ=MONTHLY;BYDAY=-1TU",
      ["2027-02-23", "2027-03-30", "2027-04-27"],
    ],
    [
      "monthWeekday",
      "2027-02-01",
      { weeks: [3, 1] },
      "FREQ=MONTHLY;BYDAY=1MO,3MO",
      ["2027-02-01", "2027-02-15", "2027-03-01"],
    ],
    // In February the fourth is also the last, and counts once.
    [
      "monthWeekday",
      "2027-02-23",
      { weeks: [-1, 4] },
      "FREQ=MONTHLY;BYDAY=4TU,-1TU",
      ["2027-02-23", "2027-03-23", "2027-03-30"],
    ],
    ["monthWeekday", "2027-03-30", {}, "FREQ=MONTHLY;BYDAY=-1TU", ["2027-03-30", "2027-04-27", "2027-05-25"]],
    ["monthWeekday", "2027-03-23", {}, "FREQ=MONTHLY;BYDAY=4TU", ["2027-03-23", "2027-04-27", "2027-05-25"]],
  ])("%s from %s", (every, day, change, rule, days) => {
    const made = ruleTextOf({ ...repeatFrom(every, day), ...change, ...times(3) })
    expect(made).toBe(`${rule};COUNT=3`)
    expect(daysOf(day, made)).toEqual(days)
  })

  test("an end by a day holds until the end of that day", () => {
    const rule = ruleTextOf({ ...repeatFrom("day", "2027-01-12"), end: { by: "day", day: "2027-01-14" } })
    expect(rule).toBe("FREQ=DAILY;UNTIL=20270114")
  })
})

describe("a rule is read back as the choice it came from", () => {
  it.each(EVERY)("%s", (every) => {
    for (const day of ["2027-01-12", "2027-01-31", "2027-02-28", "2027-03-29"])
      for (const end of [{ by: "count", count: 7 } as const, { by: "day", day: "2027-12-31" } as const]) {
        const rule = ruleTextOf({ ...repeatFrom(every, day), end })
        const read = repeatOfRule(rule)
        expect(read?.every).toBe(every)
        expect(read && ruleTextOf(read)).toBe(rule)
      }
  })
  it.each([
    "FREQ=YEARLY;COUNT=3",
    "FREQ=MONTHLY;BYDAY=MO,TU;BYSETPOS=-1;COUNT=3",
    "FREQ=MONTHLY;BYDAY=1MO,3TU;COUNT=3",
    "FREQ=MONTHLY;BYDAY=1MO,5MO;COUNT=3",
    "FREQ=WEEKLY;COUNT=3",
    "FREQ=WEEKLY;BYDAY=1MO;COUNT=3",
    "FREQ=MONTHLY;BYMONTHDAY=-1;COUNT=3",
    "FREQ=DAILY;BYDAY=MO;COUNT=3",
    "nonsense",
  ])("%s is none of them", (rule) => {
    expect(repeatOfRule(rule)).toBeNull()
  })
})

test.each([
  ["4TH", "every month on the fourth Thu", "每月第 4 个周四"],
  ["-1TH", "every month on the last Thu", "每月最后一个周四"],
  ["1MO,3MO", "every month on the first and third Mon", "每月第 1 个、第 3 个周一"],
  ["2FR,-1FR", "every month on the second and last Fri", "每月第 2 个、最后一个周五"],
])("the monthly rule %s is read back, and worded in both languages", (days, english, chinese) => {
  const rule = `FREQ=MONTHLY;BYDAY=${days};COUNT=3`
  const repeat = repeatOfRule(rule)
  expect(ruleTextOf(repeat)).toBe(rule)
  expect(["en", "zh-CN"].map((locale) => oftenWords(repeat, wordsFor(locale, "bookings")))).toEqual([english, chinese])
})

test.each([
  ["MONTHLY;BYDAY=2TU", "2027-03-17", "MONTHLY;BYDAY=3WE"],
  ["MONTHLY;BYDAY=-1TU", "2027-02-25", "MONTHLY;BYDAY=-1TH"],
  ["MONTHLY;BYDAY=-1TU", "2027-03-23", "MONTHLY;BYDAY=4TU"],
  ["MONTHLY;BYDAY=1MO,3MO", "2027-03-02", "MONTHLY;BYDAY=1TU,3TU"],
  ["WEEKLY;INTERVAL=2;BYDAY=MO", "2027-03-02", "WEEKLY;INTERVAL=2;BYDAY=TU"],
  ["WEEKLY;BYDAY=MO,WE", "2027-03-02", "WEEKLY;BYDAY=MO,WE"],
])("%s follows a new first day, %s, as %s", (before, day, after) => {
  expect(ruleTextOf(repeatOnDay(repeatOfRule(`FREQ=${before};COUNT=3`), day))).toBe(`FREQ=${after};COUNT=3`)
})
