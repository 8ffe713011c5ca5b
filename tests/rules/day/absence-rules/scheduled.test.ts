import { expect, test } from "vitest"
import { readRecords } from "@/tests/support/imports/lists/attendance"
import { sheetOf } from "@/tests/support/imports/read"

const event = { startsOn: "2026-12-15", endsOn: "2026-12-16" }
const meeting = (title: string, kind: string, day: number, time: string) => ({
  title,
  kind,
  day: `2026-12-${day}`,
  time,
})
const SCHEDULE = [
  meeting("第一次全体会议", "PLENARY", 15, "09:00"),
  meeting("第二次全体会议", "PLENARY", 15, "14:30"),
  meeting("午餐", "MEAL", 15, "12:00"),
  meeting("审议报告", "DELEGATION", 16, "09:00"),
  meeting("审议报告", "DELEGATION", 16, "14:30"),
]
const GRID = "姓名|12月15日|12月16日|\n|下午|上午|下午\n丁香|√|√|×"
const read = (text: string, options = {}) => readRecords([sheetOf(text)], { event, scheduled: SCHEDULE, ...options })
const recordsOf = ({ writes }) => writes.records.map(({ date, meeting, category }) => `${date} ${meeting} ${category}`)

test.each([
  ["a grid", GRID],
  ["a list", "姓名|日期|时段|到会\n丁香|12月15日|下午|出席\n丁香|12月16日|上午|出席\n丁香|12月16日|下午|缺席"],
])("%s by half-days takes year, title and kind from the event, and states that", (_, text) => {
  const result = read(text)
  expect(result.preview.questions.map(({ code, by }) => `${code} ${by}`)).toEqual([
    "near_year assumption",
    ...Array(3).fill("scheduled_meeting assumption"),
  ])
  expect(recordsOf(result)).toEqual([
    "2026-12-15 第二次全体会议 plenary",
    "2026-12-16 审议报告（上午） delegation",
    "2026-12-16 审议报告（下午） delegation",
  ])
})

test.each([GRID, "姓名|日期|时段|到会\n丁香|12月15日|下午|出席"])(
  "what came in before the schedule is not doubled",
  (text) => {
    const answers = Object.fromEntries(read(text, { scheduled: [] }).open.map(({ key }) => [key, "plenary"]))
    const { creates } = read(text, { scheduled: [], answers }).writes
    const stored = creates.map((record, at) => ({ ...record, id: String(at), isOwn: true }))
    expect(stored.length).toBeGreaterThan(0)
    expect(read(text, { stored }).writes.creates).toEqual([])
  },
)

test("the year of a day outside the event is still asked", () => {
  expect(read("姓名|3月20日\n丁香|√").open.map(({ code }) => code)).toEqual(["year"])
})

test("among several meetings the user chooses, once", () => {
  const text = "姓名|12月15日\n丁香|√"
  const [question] = read(text).open
  const { lasting } = read(text, { answers: { [question.key]: "第一次全体会议" } })
  expect(recordsOf(read(text, { remembered: lasting }))).toEqual(["2026-12-15 第一次全体会议 plenary"])
})

test("the kind of a dated column is remembered for that day, and not for another year", () => {
  const answers = Object.fromEntries(read(GRID, { scheduled: [] }).open.map(({ key }) => [key, "plenary"]))
  const again = { scheduled: [], remembered: read(GRID, { scheduled: [], answers }).lasting }
  expect(read(GRID, again).open).toEqual([])
  expect(read(GRID, { ...again, event: { startsOn: "2027-12-15", endsOn: "2027-12-16" } }).open).toHaveLength(3)
})

test("a day that a grid's heading holds as a number is asked about", () => {
  const text = "2025年常委会考勤表\n姓名|第1次会议|第2次会议\n|#3.15|#11.2\n丁香|√|√"
  const [question, other] = read(text).open
  expect([question.code, other]).toEqual(["lost_zero", undefined])
  const daysBy = (answer) => read(text, { answers: { [question.key]: answer } }).writes.records.map(({ date }) => date)
  expect(daysBy("withZero")).toEqual(["2025-03-15", "2025-11-20"])
  expect(daysBy("withoutZero")).toEqual(["2025-03-15", "2025-11-02"])
})
