import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { dueText } from "@/lib/session/tasks/rules/task"
import { itemOf } from "@/lib/session/tasks/rules/template-table"
import { dueOfLine, lineGround } from "@/tests/support/task-line"

const linesOf = (name: string): string[] =>
  readFileSync(`tests/fixtures/when/${name}`, "utf8")
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("#"))
const PHRASES = linesOf("phrases.txt").map((line) => line.split(" = "))
const TITLES = linesOf("no-time.txt").flatMap((line) => line.split(" "))
const context = lineGround()

test("there are at least 300 phrases and 200 titles", () => {
  expect(PHRASES.length).toBeGreaterThanOrEqual(300)
  expect(TITLES.length).toBeGreaterThanOrEqual(200)
})

test.each(PHRASES)("%s is %s, wherever it stands in the line", (phrase = "", due = "") => {
  const joined = /[前内]$/.test(phrase) ? [`苏波${phrase}报名单`] : []
  for (const line of [`${phrase} 苏波 报名单`, `苏波 报名单 ${phrase}`, ...joined]) {
    const read = readTaskLine(line, context)
    // Two numbers behind the title may as well belong to it.
    const asked = /^\d+[./]\d+$/.test(phrase) && line.endsWith(phrase)
    expect(dueOfLine(read), line).toBe(asked ? `${due}, none` : due)
    if (due !== "?" && !asked) expect(read.task, line).toMatchObject({ title: "报名单", ownerId: "苏波" })
  }
})

test.each(TITLES)("%s sets no deadline and stays whole, also beside one", (title) => {
  for (const [line, due] of [
    [`苏波 ${title}`, "none"],
    [`明天下午3点前 苏波 ${title}`, "01-07 15:00"],
    [`苏波 明天 ${title}`, "01-07 18:00"],
  ] as const) {
    const read = readTaskLine(line, context)
    const named = context.meetings.find((meeting) => line.includes(meeting.title))
    expect([dueOfLine(read), read.task.title, read.task.meetingId], line).toEqual([due, title, named?.id ?? null])
  }
})

test.each([
  ["1月11日（星期一）下午3点前 苏波 报名单", "01-11 15:00", "报名单"],
  ["明天 苏波 下午3点前 报名单", "01-07 15:00", "报名单"],
  ["苏波明天下午3点整理材料", "01-07 15:00", "整理材料"],
  ["苏波明天下午3点20份材料送会场", "01-07 15:00", "20份材料送会场"],
  ["苏波 明天下午3点一楼集合", "01-07 15:00", "一楼集合"],
  ["苏波 明天到3号楼领材料", "01-07 18:00", "到3号楼领材料"],
  ["苏波 明天前往车站", "01-07 18:00", "前往车站"],
  ["苏波 明天早一点到会场", "01-07 18:00", "早一点到会场"],
  ["苏波 下午3点前 准备明天的材料", "01-06 15:00", "准备明天的材料"],
  ["苏波 把材料于周五前送到宾馆", "01-08 18:00", "把材料送到宾馆"],
  ["周一帆周五交材料", "01-08 18:00", "交材料"],
  ["苏波 统一3点前出发", "01-06 15:00", "统一出发"],
  ["苏波 通知代表1月11日前报到", "01-11 18:00, none", "通知代表1月11日前报到"],
  ["苏波 准备明天会议材料", "01-07 18:00, none", "准备明天会议材料"],
  ["苏波 周五例会材料", "01-08 18:00, none", "周五例会材料"],
  ["苏波 报到后3天内汇总名单", "?", "报到后3天内汇总名单"],
  ["苏波 报到日下午3点前汇总名单", "?", "报到日下午3点前汇总名单"],
  ["苏波 明天 3.10版议程打印", "01-07 18:00", "3.10版议程打印"],
  ["苏波 把鲜花摆到台前", "none", "把鲜花摆到台前"],
  ["苏波 明天会前检查话筒", "01-07 18:00", "会前检查话筒"],
  ["苏波 第二天上午9点送材料", "?", "第二天上午9点送材料"],
])("%s is due %s with the title %s", (line, due, title) => {
  const read = readTaskLine(line, context)
  expect([dueOfLine(read), read.task.title]).toEqual([due, title])
})

test("a time that may belong to the title is taken out only when it is chosen", () => {
  const line = "苏波 通知代表1月11日前报到"
  const [due = ""] = readTaskLine(line, context).questions[0]?.options ?? []
  expect(readTaskLine(line, context, { due }).task).toMatchObject({ title: "通知代表报到", dueAt: due })
  expect(readTaskLine(line, context, { due: "" })).toMatchObject({
    task: { title: "通知代表1月11日前报到", dueAt: null },
    questions: [],
  })
})

test("a time that is not understood is named whole, and can be kept as words", () => {
  const line = "苏波 每周五下午3点前 报简报"
  expect(readTaskLine(line, context).unknown).toEqual(["每周五下午3点前"])
  expect(readTaskLine(line, context, { keepUnread: true })).toMatchObject({
    task: { title: "每周五下午3点前 报简报", dueAt: null },
    unknown: [],
  })
})

const two = lineGround(["开幕大会", "第二次大会"])

test.each([
  ["闭幕后3天内 苏波 归档", "01-16 17:00", { meetingId: null, stage: "after", leadMinutes: 4320 }],
  ["开幕大会前一天让苏波归档", "01-11 09:00", { meetingId: "开幕大会", stage: "before", leadMinutes: 1440 }],
  ["第二次大会散会后 苏波 归档", "01-13 17:00", { meetingId: "第二次大会", stage: "after", leadMinutes: 0 }],
  ["开幕大会前1小时 苏波 归档 @第二次", "01-12 08:00", { meetingId: "第二次大会", leadMinutes: null }],
  [
    "会前一天下午5点前 苏波 归档 @第二次",
    "01-12 17:00",
    { meetingId: "第二次大会", leadDays: 1, leadMinutes: 17 * 60 },
  ],
])("%s is counted from the meeting that it names", (line, due, task) => {
  const read = readTaskLine(line, two)
  expect(dueOfLine(read)).toBe(due)
  expect(read.task).toMatchObject({ ...task, title: "归档", ownerId: "苏波" })
})

test("a name that fits two meetings asks which is meant", () => {
  const line = "主席团会议前半小时 苏波 开门"
  expect(readTaskLine(line, context).questions).toEqual([
    { part: "meeting", options: ["主席团第一次会议", "主席团第二次会议"] },
  ])
  expect(dueOfLine(readTaskLine(line, context, { meeting: "主席团第二次会议" }))).toBe("01-14 08:30")
})

test.each([
  "苏波和陆翔明天下午3点前摆桌牌",
  "请苏波、陆翔明天下午3点前摆桌牌",
  "明天下午3点前由苏波会同陆翔负责摆桌牌",
  "苏波 与 陆翔 一起摆桌牌",
  "苏波跟陆翔摆桌牌",
])("in %s the second name is a helper", (line) => {
  expect(readTaskLine(line, context)).toMatchObject({
    task: { title: "摆桌牌", ownerId: "苏波", helperIds: ["陆翔"] },
    questions: [],
  })
})

test.each([
  ["春节后上班第一天", true],
  ["3个工作日内", true],
  ["会前2个工作日", true],
  ["会前2小时", false],
  ["明天", false],
])("%s rests on a provisional calendar: %s", (phrase, provisional) => {
  const later = { ...context, now: new Date("2041-01-06T10:00+08:00") }
  const event = { ...context.leadGround.event, startsOn: "2041-01-14", endsOn: "2041-01-18" }
  const read = readTaskLine(`${phrase} 苏波 归档`, { ...later, leadGround: { ...context.leadGround, event } })
  expect(read.provisionalYears).toEqual(provisional ? [2041] : [])
})

test.each([
  ["1月11日至13日", "01-13 18:00", "1月11日至13日"],
  ["1月11日-1月13日", "01-13 18:00", "1月11日-1月13日"],
  ["1月11-13日", "01-13 18:00", "1月11-13日"],
  ["1月30日至2日", "02-02 18:00", "1月30日至2日"],
  ["周四至周五", "01-08 18:00", "周四至周五"],
  ["下周一到周三", "01-13 18:00", "下周一到周三"],
  ["明天到后天", "01-08 18:00", "明天到后天"],
])("the span %s is due at %s and stays in the title", (span, due, kept) => {
  for (const line of [`${span} 苏波 值守`, `苏波 值守 ${span}`]) {
    const read = readTaskLine(line, context)
    expect([dueOfLine(read), read.task.title], line).toEqual([due, `值守（${kept}）`])
  }
})

test.each([
  ["明天下午2点到4点", "1月7日 周四 14:00–16:00"],
  ["明天从下午两点到四点", "1月7日 周四 14:00–16:00"],
  ["明天9:00-11:30", "1月7日 周四 09:00–11:30"],
  ["明天22:00-02:00", "1月7日 周四 22:00–1月8日 周五 02:00"],
])("the hours %s leave the title, and are shown as %s", (span, shown) => {
  for (const line of [`${span} 苏波 值守`, `苏波 值守 ${span}`]) {
    const { task } = readTaskLine(line, context)
    expect([task.title, dueText(task, "Asia/Shanghai", "zh-CN")], line).toEqual(["值守", shown])
  }
})

test("hours in a template's deadline stay out of the title", () => {
  expect(itemOf(["1", "活动", "桌牌", "摆放", "", "会前一天14:00-16:00"])).toMatchObject({ title: "摆放" })
})
