import { expect, test } from "vitest"
import { fromMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import { judgedSchedule } from "@/tests/support/imports/lists/schedule"
import { sheetOf } from "@/tests/support/imports/read"

const stamp = (minutes: number) => stampOf(fromMinutes(minutes), "Asia/Shanghai").slice(5)
const meetings = ({ writes }) =>
  writes.items.map(({ entry: { title, from, to, roomId } }) =>
    `${title} ${stamp(from)}-${stamp(to).slice(6)} ${roomId ?? ""}`.trim(),
  )

test.each([
  [
    "a heading that only contains a known word",
    "日期|时间|会议|报到地点\n3月5日|9:00-10:00|甲|大礼堂",
    "use:报到地点",
    "*keep",
    "甲 03-05 09:00-10:00",
  ],
  [
    "two columns of rooms",
    "日期|时间|会议|地点|会议室\n3月5日|9:00-10:00|甲|机关|大礼堂",
    "rivals:room:地点|会议室",
    "会议室",
    "甲 03-05 09:00-10:00 大礼堂",
  ],
  [
    "a day that has lost its zero",
    "日期|时间|会议\n#3.1|9:00-10:00|甲",
    "lost_zero:day",
    "withZero",
    "甲 03-10 09:00-10:00",
  ],
  ["a meeting without an end", "日期|时间|会议\n3月5日|9:00|甲", "without_end", "minutes90", "甲 03-05 09:00-10:30"],
  [
    "an unknown room",
    "日期|时间|会议|地点\n3月5日|9:00-10:00|甲|礼堂",
    "room:礼堂",
    "大礼堂",
    "甲 03-05 09:00-10:00 大礼堂",
  ],
  ["month or day first", "日期|时间|会议\n4/5/2026|9:00-10:00|甲", "date_order", "dateFirst", "甲 05-04 09:00-10:00"],
])("%s is asked about", (_, text, key, answer, expected) => {
  expect(judgedSchedule([sheetOf(text)]).open.map((question) => question.key)).toEqual([key])
  const answered = judgedSchedule([sheetOf(text)], { answers: { [key]: answer } })
  expect([answered.open, meetings(answered)]).toEqual([[], [expected]])
})

test("3.3 is not asked about where only one reading lies in the event", () => {
  const read = judgedSchedule([sheetOf("日期|时间|会议\n#3.3|9:00-10:00|甲")])
  expect([read.open, meetings(read)]).toEqual([[], ["甲 03-03 09:00-10:00"]])
})

test("the day of a row that is left out holds for the rows below it", () => {
  const table = sheetOf("日期|时间|会议\n3月5日|9:00-10:00|甲\n3月6日|9:00-10:00|乙\n|10:00-11:00|丙", {
    struck: [{ row: 2, column: 2 }],
  })
  expect(meetings(judgedSchedule([table]))).toEqual(["甲 03-05 09:00-10:00", "丙 03-06 10:00-11:00"])
})

test("every row is counted, and a cancelled one is read on request", () => {
  const table = sheetOf("时间|会议|备注\n3月5日\n9:00-10:00|甲\n10:00-11:00|乙|已取消\n合  计|2场")
  expect(judgedSchedule([table]).rows.map(({ status }) => status)).toEqual(["skipped", "create", "skipped", "skipped"])
  expect(meetings(judgedSchedule([table], { answers: { "row:0:4:0": "read" } }))).toHaveLength(2)
})

test("a side sheet with names but no times is not read", () => {
  const read = judgedSchedule([sheetOf("名称|容量\n大礼堂|300"), sheetOf("日期|时间|会议\n3月5日|9:00-10:00|甲")])
  expect(read.preview.sheets.map((sheet) => sheet.read)).toEqual([false, true])
})

test.each([
  ["日期|开始时间|时长（小时）|会议\n3月5日|9:00|#2.5|甲", "甲 03-05 09:00-11:30"],
  ["日期|开始时间|时长（分钟）|会议\n3月5日|9:00|#90|甲", "甲 03-05 09:00-10:30"],
  ["地点：大礼堂\n日期|时间|会议\n3月5日|9:00-10:00|甲", "甲 03-05 09:00-10:00 大礼堂"],
])("what a heading or a label above it says counts: %j", (text, expected) => {
  const read = judgedSchedule([sheetOf(text)])
  expect([read.open, meetings(read)]).toEqual([[], [expected]])
})

test("numbered lines below a title are its note", () => {
  const { writes } = judgedSchedule([
    sheetOf("日期|时间|会议|备注\n3月5日|9:00-10:00|财经委会议↵1.审查计划↵2.审查预算|带材料"),
  ])
  expect(writes.items[0].entry).toMatchObject({ title: "财经委会议", note: "1.审查计划 2.审查预算 带材料" })
})

test("a meeting of the plan at another time of the file is asked about", () => {
  const planned = judgedSchedule([sheetOf("日期|时间|会议\n3月5日|9:00-10:00|甲")]).writes.items
  const existing = planned.map(({ entry }) => ({ ...entry, id: "m", parentId: null }))
  const read = (line: string, answers = {}) =>
    judgedSchedule([sheetOf(`日期|时间|会议\n${line}`)], { existing, answers })
  const later = "3月5日|8:30-10:00|甲"
  expect(read(later).open).toMatchObject([{ key: "moved", examples: ["甲"] }])
  expect(read(later, { moved: "sameRecord" }).writes.items).toMatchObject([{ action: "update", meetingId: "m" }])
  expect(read(later, { moved: "otherRecord" }).writes.items).toMatchObject([{ action: "create" }])
  expect(read("3月6日|9:00-10:00|甲").open).toEqual([])
  expect(read("3月5日|9:00-10:00|甲\n3月5日|14:00-15:00|甲").open).toEqual([])
})

test("a remark that names a change is marked", () => {
  const sheet = sheetOf(
    "日期|时间|会议|地点|备注\n3月5日|9:00-10:00|甲|大礼堂|改在松涛厅\n3月5日|11:00-12:00|乙|大礼堂|提前10分钟入场",
  )
  expect(judgedSchedule([sheet]).problems).toEqual(["remark_changes"])
})

test("a line that names a room holds for the meetings below it", () => {
  const sheet = sheetOf("日期|时间|会议\n大礼堂\n3月5日|9:00-10:00|甲\n第一会议室\n3月5日|9:00-10:00|乙")
  expect(meetings(judgedSchedule([sheet]))).toEqual(["甲 03-05 09:00-10:00 大礼堂", "乙 03-05 09:00-10:00 第一会议室"])
})

test("a meeting without an end that the user declines is left out, and its room is not asked about", () => {
  const table = sheetOf("日期|时间|会议|地点\n3月5日|9:00|甲|某宾馆\n|10:00-11:00|乙|大礼堂")
  expect(judgedSchedule([table]).open.map(({ code }) => code)).toEqual(["without_end", "room"])
  const read = judgedSchedule([table], { answers: { without_end: "skip" } })
  expect([read.open, meetings(read)]).toEqual([[], ["乙 03-05 10:00-11:00 大礼堂"]])
  expect([read.rows.map(({ status }) => status), read.problems]).toEqual([["skipped", "create"], ["end_declined"]])
})
