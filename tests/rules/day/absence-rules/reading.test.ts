import { expect, it } from "vitest"
import { numberingOf, occasionNamed } from "@/lib/day/absence-rules/rules/meeting-names"
import { knownDate } from "@/lib/day/absence-rules/rules/words"
import { readRecords } from "@/tests/support/imports/lists/attendance"
import { sheetOf } from "@/tests/support/imports/read"

/** Rows are parted by semicolons, cells by bars. */
const read = (text: string, options = {}) => readRecords([sheetOf(text.replaceAll(";", "\n"))], options)

/** Each record in a few words, with + for approved leave; or the open questions; or the errors. */
function told(text: string, options = {}): string[] {
  const { open, rows, writes } = read(text, options)
  if (open.length > 0) return open.map(({ code, data = {} }) => `${code}? ${data.value ?? data.heading ?? ""}`.trim())
  const errors = rows.flatMap(({ row, problems = [] }) =>
    problems.filter(({ severity }) => severity === "error").map(({ code }) => `${row} ${code}`),
  )
  if (errors.length > 0) return errors
  return writes.records.map(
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
  ["", "已签到", "present"],
  ["", "未签到", "absent"],
  ["|是否请假", "未签到|是", "leave+"],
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
  ["姓名|常委会（2026.1.20）;丁香|△", ["value? △"]],
  ["姓名|常委会（1月20日）;丁香|×", ["year?"]],
  [
    "姓名|常委会（12月20日）|常委会（1月20日）;丁香|×|×",
    ["meeting_day? 常委会（12月20日）", "meeting_day? 常委会（1月20日）"],
  ],
  ["2026年县人大考勤表;姓名|第1次（1月20日）;丁香|×", ["value? 第1次（1月20日）"]],
  ["2026年常委会考勤表;姓名|12月20日|1月20日;丁香|×|×", ["meeting_day? 12月20日", "meeting_day? 1月20日"]],
  ["姓名|常委会（2026.1.20）|酒会;丁香|×|√", ["value? 酒会"]],
  ["姓名|常委会（2026.1.20）;丁香|×;丁香|√", ["3 attendance_row_unclear"]],
  [
    "姓名|常委会（2026.1.20）|姓名|常委会（2026.1.20）;丁香|×|罗雪|×",
    ["2 attendance_grids_beside", "2 attendance_grids_beside"],
  ],
  [`${LIST};丁香|2026-01-20|第20次会议|缺席`, ["value? 第20次会议"]],
  [`${LIST};丁香|1月20日|常委会|缺席`, ["year?"]],
  [`${LIST}|是否请假;${ROW}|请假|否`, ["2 attendance_standing_unclear"]],
  [`${LIST};${ROW}|缺席;${ROW}|出席`, ["3 attendance_rows_differ"]],
  [`单位|${LIST};城关|${ROW}|缺席;东山|${ROW}|出席;|${ROW}|出席`, ["4 attendance_namesakes"]],
])("asks about, or stops at, %s", (sheet, doubts) => {
  expect(told(sheet)).toEqual(doubts)
})

it("takes a sign, a kind and a day from the answers", () => {
  const sheet = "姓名|第1次;丁香|△"
  const answers: Record<string, string> = {}
  for (const answer of ["committee", "=2026-01-20", "leave"]) answers[read(sheet, { answers }).open[0].key] = answer
  expect(told(sheet, { answers })).toEqual(["丁香 2026-01-20 committee leave+"])
})

it("reads a sheet for each meeting without a question, and passes over a roster", () => {
  const sheets = ["1月20日", "3月20日"].map((day, at) =>
    sheetOf(`常委会第${at + 1}次会议签到表（2026年${day}）\n姓名|签到状态\n丁香|未签到`, { sheet: day }),
  )
  const { open, writes } = readRecords([sheetOf("姓名|电话\n丁香|13900001111", { sheet: "名册" }), ...sheets])
  expect([open, writes.records]).toMatchObject([
    [],
    ["2026-01-20", "2026-03-20"].map((date) => ({ date, standing: "absent", unused: ["名册"] })),
  ])
})

it("keeps the further columns of a grid, but no sums and no identity numbers", () => {
  const { writes } = read("序号|姓名|职务|身份证号|常委会（2026.1.20）|缺席|合计;1|丁香|委员|110101199001011234|×|1|1")
  expect(writes.creates.map(({ keptColumns }) => keptColumns)).toEqual([[{ heading: "职务", text: "委员" }]])
})

it("gives a remark that names somebody to their records alone", () => {
  const { writes } = read("姓名|常委会（2026.1.20）;丁香|×;罗雪|×;注：罗雪当天在外地。")
  expect(writes.records.map(({ unused }) => unused)).toEqual([[], ["注：罗雪当天在外地。"]])
})

it("never makes one person of the list out of two of the file, and says when the unit is another", () => {
  const people = [{ id: "p", name: "丁香", label: "丁香", phone: "", belongs: ["城关"] }]
  const matched = (rows: string) =>
    read(`单位|${LIST};${rows}`, { people }).writes.records.map(({ assumed }) => assumed.includes("unitDiffers"))
  expect([`城关|${ROW}|出席`, `东山|${ROW}|出席`].map(matched)).toEqual([[false], [true]])
  const both = `单位|${LIST};城关|${ROW}|出席;东山|${ROW}|缺席`
  const [question] = read(both, { people }).open
  expect(question).toMatchObject({ code: "namesake", rows: [3] })
  expect(told(both, { people, answers: { [question.key]: "p" } })).toEqual(["3 attendance_namesakes"])
})

it("asks once for the year of a grid, counts its total, and shows what it keeps and what it leaves", () => {
  const grid = "姓名|12月22日|12月23日|出席次数|备注;|第一次全体会议|第二次全体会议;丁香|√|请假|1|23日公务;合计|1|0"
  expect(told(grid)).toEqual(["year?"])
  const { writes, preview, problems } = read(grid, { answers: { year: "-1" } })
  const keptColumns = [{ heading: "备注", text: "23日公务" }]
  expect(writes.creates).toMatchObject([
    { date: "2026-12-22", keptColumns },
    { date: "2026-12-23", keptColumns },
  ])
  expect([preview.counts.skipped, problems]).toEqual([1, ["row_total"]])
  expect(preview.notes).toEqual([
    { code: "columns_unread", data: { columns: { list: ["出席次数"] } } },
    { code: "columns_kept", data: { columns: { list: ["备注"] } } },
  ])
})
