import { describe, expect, it } from "vitest"
import { clockText } from "@/lib/kernel/day-minutes"
import { clauses, colonOf, enumerated, listed, phrases } from "@/lib/kernel/listed"
import { dayAndTime, dayLabel, dayRange, momentLabel, shortDay } from "@/lib/kernel/zoned"

const ZONE = "Asia/Shanghai"
const day = (text: string): Date => new Date(`${text}T04:00:00Z`)

describe("each language writes lists and days in its own way", () => {
  it.each([
    ["zh-CN", "甲、乙、丙", "1月12日 周二", "1月12日", ["2027年1月11日", "1月17日"]],
    ["en", "甲, 乙, 丙", "Tue 12 Jan", "12 Jan", ["11 Jan", "17 Jan 2027"]],
  ] as const)("%s", (locale, list, label, short, range) => {
    expect(listed(["甲", "乙", "丙"], locale)).toBe(list)
    expect(listed(["甲"], locale)).toBe("甲")
    expect(listed([], locale)).toBe("")
    expect(dayLabel(day("2027-01-12"), ZONE, locale)).toBe(label)
    expect(shortDay(day("2027-01-12"), ZONE, locale)).toBe(short)
    expect(dayRange(day("2027-01-11"), day("2027-01-17"), ZONE, locale)).toEqual(range)
  })

  it.each([
    ["zh-CN", "甲：乙，丙；丁"],
    ["en", "甲: 乙, 丙; 丁"],
  ] as const)("marks within a sentence in %s", (locale, sentence) => {
    expect(`甲${colonOf(locale)}${clauses([phrases(["乙", "", "丙"], locale), null, "丁"], locale)}`).toBe(sentence)
  })

  it.each([
    ["zh-CN", "1月12日 周二 12:00", "2027年1月12日 12:00"],
    ["en", "Tue 12 Jan 12:00", "12 Jan 2027 12:00"],
  ] as const)("%s: when something takes place has the weekday, when it was done the year", (locale, planned, done) => {
    expect(dayAndTime(day("2027-01-12"), ZONE, locale)).toBe(planned)
    expect(momentLabel(day("2027-01-12"), ZONE, locale)).toBe(done)
  })

  it("writes lists kept as data the same in every language", () => {
    expect(enumerated(["投影", "话筒"])).toBe("投影、话筒")
  })

  it.each([
    [0, "00:00"],
    [545, "09:05"],
    [1440, "24:00"],
  ])("%d minutes are %s", (minutes, text) => expect(clockText(minutes)).toBe(text))
})
