import { expect, it } from "vitest"
import { numberingOf, occasionNamed } from "@/lib/day/absence-rules/rules/meeting-names"
import { matchedTo } from "@/lib/day/absence-rules/rules/namesakes"
import { readAttendance } from "@/lib/day/absence-rules/rules/read-records"
import { knownDate } from "@/lib/day/absence-rules/rules/words"

/** Rows are parted by semicolons, cells by bars. */
const read = (text: string, sheet = "Sheet1") =>
  readAttendance([{ sheet, rows: text.split(";").map((row) => row.split("|").map((cell) => cell || null)) }])

/** Each record in a few words, with + for approved leave; or the refusal. */
function told(text: string): string[] {
  const file = read(text)
  if (!file.ok) return [Object.values(file.refusal).join(" ")]
  return file.value.records.map(
    (record) =>
      `${record.person} ${knownDate(record)} ${record.category} ${record.standing}${record.approved ? "+" : ""}`,
  )
}

it.each<[string | undefined, string]>([
  [
    "session",
    "大会 人代会 县十八届人大四次会议 2026年人代会 十四届全国人大三次会议 城关镇第五届人民代表大会第2次会议（第一天）",
  ],
  [
    "committee",
    "常委会 常委会会议 第20次常委会 常委会会议（第20次） 县十八届人大常委会第二十次会议 常委会第20次会议第二次全体会议 市人大常委会2026年第3次会议 常委会第9次会议（审议执法检查报告）",
  ],
  ["plenary", "第一次全体会议 预备会议 县十八届人大五次会议第二次全体会议 县十八届人大五次会议开幕式 第二次大会"],
  ["delegation", "代表团会议 代表团全体会议 五次会议城关代表团会议"],
  ["activity", "常委会执法检查 人大代表培训班 代表小组活动"],
  [
    "other",
    "大会主席团第一次会议 常委会主任会议 县人大常委会党组会议 县委常委会 政协常委会第3次会议 表彰大会 常委会机关会议 法制委员会全体会议 市人大常委会第3次会议（列席） 职工代表大会",
  ],
  [undefined, "第20次会议 酒会"],
])("these are %s: %s", (kind, names) => {
  expect(names.split(" ").filter((name) => occasionNamed(name) !== kind)).toEqual([])
})

it.each([
  ["区五届人大常委会第一百零二次会议第3次全体会议", { level: "县", term: 5, ordinal: 102 }],
  ["第二次全体会议", {}],
])("numbers %s", (name, numbering) => {
  expect(numberingOf(name)).toEqual(numbering)
})

const LIST = "姓名|日期|会议|到会"
const ROW = "丁香|2026-01-20|常委会第1次会议"
it.each<[columns: string, cells: string, standing: string]>([
  ["", "缺席（已请假）", "leave+"],
  ["", "请假（未批准）", "leave"],
  ["", "请假未批", "leave"],
  ["", "缺席（参加市里会议）", "absent"],
  ["", "出席（迟到）", "late"],
  ["", "出差", "leave+"],
  ["|是否请假", "未到|否", "absent"],
  ["|是否请假|是否批准", "未到|是|否", "leave"],
  ["|请假情况", "未到|病假", "leave+"],
  ["|请假情况", "未到|未请假", "absent"],
  ["|批准人", "缺席|王主任", "leave+"],
  ["|请假手续", "缺席|未办", "absent"],
  ["|请假事由", "缺席|住院", "leave+"],
  ["|备注", "缺席|未提前请假，会后补假", "leave+"],
  ["", "缺席（下午到会）", "present"],
  ["|备注", "缺席|上午缺席，下午到会", "present"],
  ["|备注", "缺席|无法到会", "absent"],
  ["|备注", "缺席|在市里参加会议", "absent"],
  ["|是否请假", "迟到|是", "late+"],
])("reads 到会%s: %s as %s", (columns, cells, standing) => {
  expect(told(`${LIST}${columns};${ROW}|${cells}`)).toEqual([`丁香 2026-01-20 committee ${standing}`])
})

it.each<[what: string, sheet: string, records: string[]]>([
  [
    "a column that asks the other way round",
    `姓名|日期|会议|是否缺席;${ROW}|是;${ROW.replace("丁香", "罗雪")}|否`,
    ["丁香 2026-01-20 committee absent", "罗雪 2026-01-20 committee present"],
  ],
  [
    "the sheet of one meeting",
    "县人大常委会第20次会议考勤表;时间：2026年1月20日;序号|姓名|出席情况;1|丁香|缺席",
    ["丁香 2026-01-20 committee absent"],
  ],
  [
    "a kind that the name contradicts",
    "姓名|日期|会议|类别|到会;丁香|2026-01-20|主席团第一次会议|大会|缺席;丁香|2026-02-20|主任会议|常委会|缺席",
    ["丁香 2026-01-20 other absent", "丁香 2026-02-20 other absent"],
  ],
  [
    "the morning and the afternoon of one day",
    `${LIST};丁香|2026-01-20 上午|常委会|缺席;丁香|2026-01-20 下午|常委会|出席`,
    ["丁香 2026-01-20 committee absent", "丁香 2026-01-20 committee present"],
  ],
  [
    "a grid without days, with a blank and a dash",
    "2026年县人大常委会组成人员出席常委会会议情况统计表;姓名|第20次|第21次|第22次|第23次|缺席;丁香|×||/|病假|1;合计|0|0|0|0",
    ["丁香 2026 committee absent", "丁香 2026 committee leave+"],
  ],
  [
    "a grid with months and ranges of days",
    "姓名|2026年3月常委会|县十八届人大五次会议（2026年1月12日至15日）|主任会议 2026.4.2;丁香|√|×|×",
    ["丁香 2026-03 committee present", "丁香 2026-01-12 session absent", "丁香 2026-04-02 other absent"],
  ],
  [
    "a grid with ticks under 出席, 请假 and 缺席",
    "姓名|常委会第1次会议2026-01-20|||常委会第2次会议2026-03-20||;|出席|请假|缺席|出席|请假|缺席;丁香|||√||√|",
    ["丁香 2026-01-20 committee absent", "丁香 2026-03-20 committee leave+"],
  ],
  [
    "a grid with meetings above the row of 姓名",
    "2026年考勤表;|常委会第1次会议|代表视察;姓名|1月20日|2月3日;丁香|×|√",
    ["丁香 2026-01-20 committee absent", "丁香 2026-02-03 activity present"],
  ],
  [
    "a legend with its signs behind the words",
    "姓名|常委会（2026.1.20）|常委会（2026.3.20）|常委会（2026.5.20）;丁香|△|○|;注：出席打“√”，请假打“△”，迟到打“○”",
    ["丁香 2026-01-20 committee leave+", "丁香 2026-03-20 committee late"],
  ],
  ["an observer", `${LIST}|身份;${ROW}|缺席|列席`, ["丁香 2026-01-20 other absent"]],
  [
    "a grid with posts, sums and a line on who made it",
    "市十六届人大常委会组成人员2026年度出席常委会会议情况表;制表日期：2027年1月5日;姓 名|职务|第三十一次|第三十二次|请假;||2.26|4.28-29|;丁香|委员|缺|√|0;罗雪|委员|×|√|1",
    [
      "丁香 2026-02-26 committee absent",
      "丁香 2026-04-28 committee present",
      "罗雪 2026-02-26 committee leave+",
      "罗雪 2026-04-28 committee present",
    ],
  ],
  [
    "a grid with a reason beside each meeting",
    "姓名|常委会（2026.1.20）|事由|常委会（2026.3.20）|事由;丁香|×|病假|×|",
    ["丁香 2026-01-20 committee leave+", "丁香 2026-03-20 committee absent"],
  ],
  ["a legend in English", "name|committee 2026-01-20;丁香|△;△ = leave", ["丁香 2026-01-20 committee leave+"]],
  [
    "a remark in a grid that speaks of leave",
    "姓名|常委会（2026.1.20）|备注;丁香|×|已请假",
    ["丁香 2026-01-20 committee leave+"],
  ],
  [
    "one grid below another",
    "2025年常委会考勤表;姓名|第1次（3月2日）;丁香|×;2026年常委会考勤表;姓名|第7次（3月2日）;丁香|√",
    ["丁香 2025-03-02 committee absent", "丁香 2026-03-02 committee present"],
  ],
  [
    "namesakes at one meeting",
    `${LIST};${ROW}|缺席;${ROW.replace("丁香", "丁香（女）")}|出席`,
    ["丁香 2026-01-20 committee absent", "丁香（女） 2026-01-20 committee present"],
  ],
])("reads %s", (_, sheet, records) => {
  expect(told(sheet)).toEqual(records)
})

it.each([
  ["姓名|常委会（2026.1.20）;丁香|△", "attendance_mark_wrong Sheet1 B2 △"],
  ["姓名|常委会（1月20日）;丁香|×", "attendance_column_wrong Sheet1 B1 常委会（1月20日） date"],
  ["2026年县人大考勤表;姓名|第1次（1月20日）;丁香|×", "attendance_column_wrong Sheet1 B2 第1次（1月20日） kind"],
  ["2026年常委会考勤表;姓名|12月20日|1月20日;丁香|×|×", "attendance_column_wrong Sheet1 C2 1月20日 year"],
  ["姓名|常委会（2026.1.20）;丁香|×;丁香|√", "attendance_person_unclear Sheet1 3 丁香 2"],
  [`${LIST};丁香|2026-01-20|第20次会议|缺席`, "attendance_cell_wrong Sheet1 2 kind 第20次会议"],
  [`${LIST}|是否请假;${ROW}|请假|否`, "attendance_cell_wrong Sheet1 2 leave 否"],
])("refuses %s", (sheet, refusal) => {
  expect(told(sheet)).toEqual([refusal])
})

it("gives a remark that names somebody to their records alone", () => {
  const file = read("姓名|常委会（2026.1.20）;丁香|×;罗雪|×;注：罗雪当天在外地。")
  expect(file.ok && file.value.records.map(({ unused }) => unused)).toEqual([[], ["注：罗雪当天在外地。"]])
})

it("never makes one person of the list out of two of the file, and says when the unit is another", () => {
  const matched = (rows: string) => {
    const file = read(`单位|${LIST};${rows}`)
    const listed = [{ personId: "p", name: "丁香", plainName: "丁香", unit: "城关", groupName: "" }]
    const found = file.ok ? matchedTo(listed, file.value.records) : file
    return found.ok ? found.value.map(({ assumed }) => assumed.includes("unitDiffers")) : found.refusal.code
  }
  expect([`城关|${ROW}|出席`, `东山|${ROW}|出席`, `城关|${ROW}|出席;东山|${ROW}|缺席`].map(matched)).toEqual([
    [false],
    [true],
    "attendance_person_unclear",
  ])
})
