import { expect, test } from "vitest"
import { wordingChecks } from "@/lib/session/proofreading/checks"
import { clockLike } from "@/lib/session/proofreading/rules/clock-like"
import { comparedIn } from "@/lib/session/proofreading/rules/compared"
import type { CheckedText } from "@/lib/session/proofreading/schema"
import { cleanEvent } from "@/tests/rules/workflows/readiness/clean-event"

/** The first plenary of the clean event is on Wednesday 2027-01-13 from 9:00 to 10:00 in 大礼堂, for 73 deputies. */
const textOf = (text: string, kind: CheckedText["kind"]): CheckedText => ({ id: "t", kind, meetingId: "p0", text })

function slips(text: string, kind: CheckedText["kind"] = "notice"): string[] {
  return wordingChecks
    .find({ ...cleanEvent(), texts: [textOf(text, kind)] })
    .flatMap(({ evidence }) => (evidence ? `${evidence.wrong}→${evidence.right}` : []))
}

const THREE = ["1月14日→1月13日", "上午8:30→上午9:00", "小会议室→大礼堂"]

test.each([
  ["一、会议时间\n1月14日（星期四）上午8:30\n二、会议地点\n小会议室", THREE],
  ["会议时间：\n\n　　1月14日上午8:30\n会议地点：\n　　小会议室", THREE],
  ["（一）时间和地点\r\n1月14日上午8:30\r\n小会议室\r\n（二）报到\r\n1月12日下午3点，三楼会议室", THREE],
  ["时　间：1月14日上午8:30\n地　点：小会议室", THREE],
  ["【时间】1月14日上午8:30【地点】小会议室", THREE],
  ["1.时间 1月14日上午8:30\n2.地点 小会议室", THREE],
  ["会议将于1月14日上午8:30在小会议室召开。", THREE],
  ["拟于1月14日上午8:30在小会议室举行第一次全体会议。", THREE],
  ["定于1月13日下午三点半召开。", ["下午三点半→上午九点"]],
  ["定于一月十三日上午九点一刻召开。", ["上午九点一刻→上午九点"]],
  ["时间：2027-01-14 9:00", ["2027-01-14→2027年1月13日"]],
  ["日期：2027.1.13（周四）", ["周四→周三"]],
  ["定于14日上午9时召开。", ["14日→1月13日"]],
  ["时间：1月13日下午", ["下午→上午"]],
  ["时间：1月13日9:00—11:30", ["11:30→10:00"]],
  ["请于星期一（1月12日）、1月13日（礼拜四）领取材料。", ["星期一→星期二", "礼拜四→礼拜三"]],
  ["时间：1月13日（星期四，农历腊月初六）上午9时", ["星期四→星期三"]],
  ["云溪市第十九届人民代表大会第二次会议开幕。", ["市第十九届人民代表大会第二次会议→县第十九届人民代表大会第二次会议"]],
  ["市十九届人大二次会议开幕。", ["市十九届人大二次会议→县十九届人大二次会议"]],
  ["本次会议应到37人，实到××人。", ["37→73"]],
  ["应出席代表七十二名。", ["七十二→73"]],
  ["各位委员、同志们：\n现在开会。", ["各位委员→各位代表"]],
])("in %j", (text, found) => {
  expect(slips(text)).toEqual(found)
})

test.each([
  ["下午8时30分", "08:30", "上午8时30分"],
  ["上午9时", "14:05", "下午2时05分"],
  ["上午九时", "14:45", "下午二时四十五分"],
  ["上午九点", "14:00", "下午两点"],
  ["9点半", "08:30", "8点半"],
  ["9点", "12:00", "中午12点"],
  ["15时", "14:30", "14时30分"],
  ["下午15:00", "14:30", "下午14:30"],
  ["下午3：00", "19:30", "晚上7：30"],
  ["08:30", "09:00", "09:00"],
  ["8:30", "14:00", "14:00"],
  ["3pm", "09:00", "09:00"],
])("in place of %s, %s is proposed as %s", (written, planned, proposed) => {
  expect(clockLike(written, Number(planned.slice(0, 2)) * 60 + Number(planned.slice(3)))).toBe(proposed)
})

test("an excerpt cuts no date in two", () => {
  const text = "会议定于2027年1月13日（星期三）下午8时30分召开，请各位代表于2027年1月8日前报名。"
  const found = wordingChecks.find({ ...cleanEvent(), texts: [textOf(text, "notice")] })
  expect(found.flatMap(({ evidence }) => evidence ?? [])).toEqual([
    {
      before: "2027年1月13日（星期三）",
      wrong: "下午8时30分",
      right: "上午9时",
      after: "召开，请各位代表于2027年1月8日",
    },
  ])
})

test.each([
  ["notice", "一、会议时间\n2027年1月13日（星期三）上午9:00\n二、会议地点\n大礼堂\n三、报到时间\n1月12日下午3点"],
  ["notice", "时间：1月13日上午九时，请于8:40前入场。回执截止时间：1月8日17:00"],
  ["notice", "一、会议时间\n另行通知\n二、其他\n1月8日前报名单。"],
  ["speech", "新医院将于6月30日上午10点竣工。市五届人大三次会议已经闭幕。"],
  ["script", "下次会议将于1月14日上午8:30在小会议室举行。"],
  ["script", "应到代表73人。列席人员应到12人。第一代表团应到19人。"],
  ["script", "各位代表、各位委员：\n欢迎各位委员列席。"],
] as const)("nothing is wrong in the %s %j", (kind, text) => {
  expect(slips(text, kind)).toEqual([])
})

test.each([
  ["定于1月13日（星期三）上午9时在大礼堂召开，王建国主持。", { date: 1, weekday: 1, time: 1, place: 1, name: 1 }, []],
  ["时间：1月13日\n地点：人民剧场", { date: 1 }, ["time", "place"]],
  ["腊八节后老地方见。", {}, ["date", "time", "place"]],
])("proofreading says what it compared in %j", (text, counts, missing) => {
  const { plan, event } = cleanEvent()
  const compared = comparedIn({ ...textOf(text, "notice"), plan, event, meeting: plan.meetings[0] })
  expect(Object.fromEntries(compared.counts)).toEqual(counts)
  expect(compared.missing).toEqual(missing)
})
