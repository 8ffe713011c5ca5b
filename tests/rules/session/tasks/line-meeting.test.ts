import { expect, test } from "vitest"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { findNamedMeetings } from "@/lib/session/tasks/rules/line-meeting"
import { lineGround } from "@/tests/support/task-line"

const meetings = [
  "Welcome",
  "Opening keynote",
  "Workshop: Mapping",
  "Workshop: Grant writing",
  "Lunch",
  "Speakers lunch",
  "Conference dinner",
  "第一次全体会议（开幕）",
  "分论坛：数字经济",
].map((title) => ({ id: title, title, cancelled: false }))

test.each([
  ["put out place cards for Conference dinner by 14 Jan 6pm", "Conference dinner"],
  ["set up the projector for the Mapping workshop", "Workshop: Mapping"],
  ["bring pens to the workshop on mapping", "Workshop: Mapping"],
  ["print handouts for grant writing by Friday", "Workshop: Grant writing"],
  ["record the keynote", "Opening keynote"],
  ["lay the tables for lunch", "Lunch"],
  ["lay the tables for the speakers' lunch", "Speakers lunch"],
  ["检查开幕式音响", "第一次全体会议（开幕）"],
  ["布置数字经济分论坛", "分论坛：数字经济"],
  ["print badges for the conference", null],
  ["fill the welcome packs", null],
  ["buy pens for the workshop", ["Workshop: Mapping", "Workshop: Grant writing"]],
  ["buy clay for the Pottery workshop", null],
  ["photograph the keynote and the dinner", ["Opening keynote", "Conference dinner"]],
  ["整理上次全体会议纪要", null],
  ["起草安全会议方案", null],
])("%s names %s", (line, id) => {
  expect(findNamedMeetings(line, meetings)).toEqual([id ?? []].flat())
})

test.each([
  ["会前1小时 苏波 检查开幕式音响", { meetingId: "开幕大会", title: "检查开幕式音响", leadMinutes: 60 }],
  ["1月14日前 苏波 整理开幕式录音", { meetingId: "开幕大会", stage: "after" }],
  ["活动前1天 苏波 检查开幕式音响", { meetingId: "开幕大会", dueAt: "2027-01-10T07:00:00.000Z" }],
  ["苏波 分发开幕式材料 @预备会议", { meetingId: "预备会议" }],
])("%s gets its meeting and deadline", (line, task) => {
  expect(readTaskLine(line, lineGround())).toMatchObject({ task, questions: [] })
})

const withDelegations = () => {
  const ground = lineGround()
  const debates = ["青山代表团会议（审议政府工作报告）", "青山代表团会议（审议常委会和两院报告）"]
  return {
    ...ground,
    meetings: [...ground.meetings, ...debates.map((title, at) => ({ id: `青山${at}`, title, cancelled: false }))],
  }
}

test("a line that fits several meetings asks which is meant, and offers the whole event", () => {
  expect(readTaskLine("苏波 青山代表团会议室摆好桌牌和茶水", withDelegations()).questions).toEqual([
    { part: "meeting", options: ["青山0", "青山1", ""] },
  ])
})

test.each([
  ["苏波 青山代表团会议室摆好桌牌和茶水", "青山1"],
  ["苏波 青山代表团会议室摆好桌牌和茶水", ""],
  ["苏波 摆好茶水", "青山0"],
  ["苏波 检查开幕式音响", "青山0"],
  ["苏波 检查开幕式音响", ""],
])("%s belongs to the meeting that is chosen: %s", (line, meeting) => {
  expect(readTaskLine(line, withDelegations(), { meeting })).toMatchObject({
    task: { meetingId: meeting || null },
    questions: [],
  })
})
