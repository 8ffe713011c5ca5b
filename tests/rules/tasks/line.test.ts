import { expect, test } from "vitest"
import { readTaskLine } from "@/lib/tasks/rules/line"

const local = (text: string) => new Date(`2027-${text}+08:00`).toISOString()
/** A Tuesday morning. */
const ground = {
  now: new Date(local("01-05T06:30")),
  zone: "Asia/Shanghai",
  staff: ["苏波", "陆翔", "王伟", "王伟"].map((name, at) => ({ id: `s${at}`, name })),
  meetings: ["第一次全体会议（开幕）", "第二次全体会议", "闭幕式"].map((title, at) => ({
    id: `m${at}`,
    title,
    cancelled: title === "闭幕式",
    startsAt: local(`01-1${3 + at}T08:30`),
  })),
}

test.each([
  ["明天下午3点前 苏波 摆好桌牌 @第一次全体会议", "01-06T15:00"],
  ["苏波明天下午三点半前摆好桌牌＠第一次全体会议", "01-06T15:30"],
  ["１月１２日１６：４５ 苏波 摆好桌牌 @开幕", "01-12T16:45"],
  ["下周一上午9点 苏波负责摆好桌牌 @第一次", "01-11T09:00"],
  ["今晚8点 苏波 摆好桌牌 @第一次", "01-05T20:00"],
  ["会前2小时 苏波 摆好桌牌 @第一次", "01-13T06:30"],
])("%s", (line, due) => {
  expect(readTaskLine(line, ground)).toMatchObject({
    task: { title: "摆好桌牌", ownerId: "s0", meetingId: "m0", area: "cards", dueAt: local(due) },
    questions: [],
    unknown: [],
  })
})

test.each([
  ["明天8点 苏波 试音", "due", [local("01-06T08:00"), local("01-06T20:00")]],
  ["王伟 试音", "owner", ["s2", "s3"]],
  ["苏波 试音 @全体会议", "meeting", ["m0", "m1"]],
])("%s asks for the %s, and takes the answer", (line, part, options) => {
  expect(readTaskLine(line, ground).questions).toEqual([{ part, options }])
  const answered = readTaskLine(line, ground, { [part]: options[1] })
  expect(Object.values(answered.task)).toContain(options[1])
})

test.each(["2月30日 苏波 试音", "苏波 试音 @闭幕式", "苏波 试音 @宴会", "苏波 试音 #餐桌"])(
  "%s names what does not exist or is cancelled",
  (line) => {
    expect(readTaskLine(line, ground).unknown).toHaveLength(1)
  },
)
