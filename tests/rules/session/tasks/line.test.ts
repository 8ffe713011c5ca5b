import { expect, test } from "vitest"
import { readTaskLine } from "@/lib/session/tasks/rules/line"

const local = (text: string) => new Date(`2027-${text}+08:00`).toISOString()
/** A Tuesday morning. */
const context = {
  now: new Date(local("01-05T06:30")),

  leadGround: {
    event: { startsOn: "2027-01-12", endsOn: "2027-01-15", zone: "Asia/Shanghai" },
    ownDays: {},
    meetings: [0, 1].map((at) => {
      const from = Date.parse(local(`01-1${3 + at}T08:30`)) / 60_000
      return { id: `m${at}`, from, to: from + 120, cancelled: false }
    }),
  },
  staff: ["苏波", "陆翔", "王伟", "王伟"].map((name, at) => ({ id: `s${at}`, name })),
  meetings: ["第一次全体会议（开幕）", "第二次全体会议", "闭幕式", "座谈会"].map((title, at) => ({
    id: `m${at}`,
    title,
    cancelled: title === "闭幕式",
  })),
}

test.each([
  ["明天下午3点前 苏波 摆好桌牌 @第一次全体会议", "01-06T15:00"],
  ["苏波明天下午三点半前摆好桌牌＠第一次全体会议", "01-06T15:30"],
  ["１月１２日１６：４５ 苏波 摆好桌牌 @开幕", "01-12T16:45"],
  ["下周一上午9点 苏波负责摆好桌牌 @第一次", "01-11T09:00"],
  ["今晚1点前 苏波 摆好桌牌 @第一次", "01-06T01:00"],
  ["明晚一点 苏波 摆好桌牌 @第一次", "01-07T01:00"],
  ["今晚8点 苏波 摆好桌牌 @第一次", "01-05T20:00"],
  ["会前2小时 苏波 摆好桌牌 @第一次", "01-13T06:30"],
])("%s", (line, due) => {
  expect(readTaskLine(line, context)).toMatchObject({
    task: { title: "摆好桌牌", ownerId: "s0", meetingId: "m0", area: "cards", dueAt: local(due) },
    questions: [],
    unknown: [],
  })
})

test.each([
  ["明天7点 苏波 试音", "due", [local("01-06T07:00"), local("01-06T19:00")]],
  ["王伟 试音", "owner", ["s2", "s3"]],
  ["苏波 试音 @全体会议", "meeting", ["m0", "m1"]],
])("%s asks for the %s, and takes the answer", (line, part, options) => {
  expect(readTaskLine(line, context).questions).toEqual([{ part, options }])
  const answered = readTaskLine(line, context, { [part]: options[1] })
  expect(Object.values(answered.task)).toContain(options[1])
})

test.each(["2月30日 苏波 试音", "苏波 试音 @闭幕式", "苏波 试音 @宴会", "苏波 试音 #餐桌"])(
  "%s names what does not exist or is cancelled",
  (line) => {
    expect(readTaskLine(line, context).unknown).toHaveLength(1)
  },
)

test.each([
  ["会前3个工作日 @第一次", "before", 3, null, "01-08T17:30"],
  ["会前两个工作日", "before", 2, null, "01-08T17:30"],
  ["会后２个工作日内 @第二次", "after", -2, null, "01-18T17:30"],
  ["会后30分钟 @第一次", "after", null, 30, "01-13T11:00"],
  ["散会后半小时 @第一次", "after", null, 30, "01-13T11:00"],
  ["会后半个小时", "after", null, 30, "01-14T11:00"],
  ["开会后10分钟 @第一次", "during", null, 10, "01-13T08:40"],
  ["开会前一个半小时 @第一次", "before", null, 90, "01-13T07:00"],
  ["会前1.5小时 @第一次", "before", null, 90, "01-13T07:00"],
  ["会前一周 @第一次", "before", null, 10_080, "01-06T08:30"],
  ["会前1个工作日 @座谈会", "before", 1, null, null],
])("%s is a lead time", (words, stage, leadDays, leadMinutes, due) => {
  expect(readTaskLine(`苏波 试音 ${words}`, context)).toMatchObject({
    task: { title: "试音", stage, leadDays, leadMinutes, dueAt: due && local(due) },
    questions: [],
    unknown: [],
  })
})

test.each(["开会后2个工作日", "会前半个工作日", "会前0个工作日", "会后999个工作日", "会前999天"])(
  "%s is no lead time, and is named",
  (words) => {
    expect(readTaskLine(`${words} 苏波 试音`, context).unknown).toEqual([words])
  },
)

test("会后 without an amount belongs to the title", () => {
  expect(readTaskLine("苏波 会后清理会场", context).task).toMatchObject({ title: "会后清理会场", dueAt: null })
})
