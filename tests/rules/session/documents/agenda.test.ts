import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { agendaPaper } from "@/lib/session/documents/rules/agenda"
import { meeting, planOf, smallHall } from "@/tests/support/paper-plan"

function linesOf(agendas: readonly (readonly [kind: string, ...items: string[]])[], meetingId?: string) {
  const meetings = agendas.map(([kind, ...items], at) =>
    meeting(`m${at}`, `会议${at}`, {
      kind,
      startsAt: `2027-01-12T0${at}:00:00Z`,
      agenda: items.map((title) => ({ title, speaker: "", minutes: null })),
    }),
  )
  const plan = planOf([], smallHall, { meetings })
  const paper = { plan, version: 1, now: new Date(0), locale: "zh-CN", t: wordsFor("zh-CN", "documents") } as const
  return agendaPaper(paper, meetingId).blocks.map(({ text }) => text)
}

const session = [
  ["PREPARATORY", "选举大会主席团和秘书长", "通过大会议程"],
  ["PRESIDIUM", "推定常务主席"],
  ["PLENARY", "宣布大会开幕", "奏唱国歌", "听取和审议县人民政府工作报告"],
  ["DELEGATION", "审议政府工作报告"],
  ["DELEGATION", "审议政府工作报告"],
  ["PLENARY", "通过选举办法", "通过总监票人、监票人名单", "选举县长", "宣布选举结果", "宪法宣誓"],
  [
    "PLENARY",
    "继续选举县长。",
    "表决关于政府工作报告的决议",
    "表决各项决议",
    "表决关于开展法治宣传的决议",
    "县委书记讲话",
  ],
] as const

test("the agenda of a session has each matter once, without ceremony and procedure", () =>
  expect(linesOf(session)).toEqual([
    "一、听取和审议县人民政府工作报告；",
    "二、选举县长；",
    "三、表决关于开展法治宣传的决议。",
  ]))

test("the agenda of one meeting has all its items", () => expect(linesOf(session, "m2")).toHaveLength(3))

test("an event without a plenary has the matters of all its meetings", () =>
  expect(
    linesOf([
      ["OTHER", "奏唱国歌", "学习代表法"],
      ["OTHER", "学习代表法", "学习重要讲话", "交流"],
    ]),
  ).toEqual(["一、学习代表法；", "二、学习重要讲话；", "三、交流。"]))

test("an agenda of one item has no number", () => expect(linesOf(session, "m1")).toEqual(["推定常务主席。"]))
