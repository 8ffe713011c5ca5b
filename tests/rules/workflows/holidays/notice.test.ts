import { expect, test } from "vitest"
import { workingDay } from "@/lib/core/office/rules/working-day"
import { dayAfter } from "@/lib/kernel/when/days"
import { readHolidayNotice } from "@/lib/workflows/holidays/rules/notice"
import { holidayYears, runsOf } from "@/lib/workflows/holidays/rules/years"
import { noticeOf, REAL_YEARS } from "@/tests/support/holiday-notices"

function read(text: string, thisYear = 2026) {
  const notice = readHolidayNotice(text, thisYear)
  if (!notice.ok) throw new Error(JSON.stringify(notice.refusal))
  return notice.value
}

test.each(REAL_YEARS)("the notice of %i gives the working days that the calendar has for that year", (year) => {
  const notice = read(noticeOf(year))
  expect(notice.year).toBe(year)
  const days = Array.from({ length: 364 }, (_, more) => dayAfter(`${year - 1}-12-01`, more))
  const ownDays = { [year]: notice.holidays }
  expect(days.filter((day) => workingDay(day, ownDays).works !== workingDay(day).works)).toEqual([])
  // With an empty notice the days differ, so the calendar was not compared with itself.
  expect(days.filter((day) => workingDay(day, { [year]: [] }).works !== workingDay(day).works).length).toBeGreaterThan(
    15,
  )
})

const whole = noticeOf(2025)

test.each([
  ["on one line", whole.replaceAll("\n", "")],
  ["with lines broken anywhere, as a PDF gives it", whole.replaceAll("\n", "").replace(/.{17}/g, "$&\r\n")],
  ["with half-width signs and spaces", whole.normalize("NFKC").replace(/\d+/g, " $& ")],
  ["without numbers before its items", whole.replace(/^.、/gm, "")],
  ["with dashes", whole.replaceAll("）至", "）—")],
  ["without its heading", whole.slice(whole.indexOf("一、"))],
  [
    "with the paragraph on its principles",
    whole.replace("经国务院批准，", "自2025年1月1日起，春节自农历除夕起放假调休8天，国庆节自10月1日起放假调休7天。"),
  ],
])("a notice %s is read the same", (_, text) => {
  expect(read(text, 2025)).toEqual(read(whole))
})

test("a day that offices are only encouraged to give is not off, and is named", () => {
  const { holidays, unused } = read(noticeOf(2024))
  expect(holidays.flatMap(({ off }) => off)).not.toContain("2024-02-09")
  expect(unused).toEqual([expect.stringContaining("除夕")])
  expect(holidays[0]).toEqual({ name: "元旦", off: ["2023-12-30", "2023-12-31", "2024-01-01"], worked: [] })
})

test.each([
  ["2月8日（周六）上班", "2月9日（周六）上班", "weekday"],
  ["2月8日（周六）上班", "2月7日上班", "worked"],
  ["2月8日（周六）上班", "2月8日（周六）值班", "unreadable"],
  ["2月8日（周六）上班", "2月30日上班", "unreadable"],
  ["2月8日（周六）上班", "2月8日下午上班", "unreadable"],
  ["共5天", "共4天", "count"],
  ["5月31日（周六）至6月2日（周一）", "6月7日至9日", "festival"],
  ["关于2025年", "关于2024年", "weekday"],
  ["三、清明节：", "三、清明节：4月4日放假。清明节：", "twice"],
])("with %s changed to %s it is refused for the fault %s", (right, wrong, fault) => {
  expect(readHolidayNotice(whole.replace(right, wrong), 2025)).toMatchObject({
    refusal: { code: "holiday_notice_wrong", fault },
  })
})

test("a notice that is cut off is refused with the holidays that it lacks", () => {
  expect(readHolidayNotice(whole.slice(0, whole.indexOf("五、")), 2025)).toMatchObject({
    refusal: { code: "holiday_notice_incomplete", names: ["端午节", "中秋节", "国庆节"] },
  })
})

test("the office's own choice comes before its notice, and the notice before the law", () => {
  const ownDays = { 2027: read(noticeOf(2027)).holidays, "2027-02-12": true }
  expect(["2027-01-31", "2027-02-11", "2027-02-12"].map((day) => workingDay(day, ownDays))).toMatchObject([
    { works: true },
    { works: false, name: "春节" },
    { works: true },
  ])
})

test("each year says where its holidays come from", () => {
  const years = holidayYears(2040, { 2026: [] })
  expect(years.map(({ year, source }) => `${year} ${source}`)).toEqual([
    "2041 provisional",
    "2040 provisional",
    "2026 entered",
  ])
  expect(years[0]?.holidays).toHaveLength(7)
  expect(holidayYears(2025, {}).map(({ source }) => source)).toEqual(["shipped", "shipped"])
  expect(runsOf(["2026-12-31", "2027-01-01", "2027-01-04"])).toEqual([
    ["2026-12-31", "2027-01-01"],
    ["2027-01-04", "2027-01-04"],
  ])
})
