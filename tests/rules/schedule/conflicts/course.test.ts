import { expect, it } from "vitest"
import { outOfCourse } from "@/lib/schedule/conflicts/rules/order/course"
import { meeting, NINE } from "@/tests/rules/workflows/readiness/clean-event"

const MEETINGS = {
  preparatory: ["PREPARATORY", "通过常委会关于代表资格的审查报告"],
  opening: ["PLENARY", "宣布开幕"],
  report: ["PLENARY", "听取县人民政府工作报告"],
  debate: ["DELEGATION", "酝酿候选人"],
  vote: ["PLENARY", "表决关于政府工作报告的决议"],
  closing: ["PLENARY", "宣布闭幕"],
  presidium: ["PRESIDIUM", "总结"],
} as const

it.each([
  ["preparatory opening report debate vote closing presidium", []],
  ["opening closing report", ["report afterClosing closing"]],
  ["opening closing debate", ["debate afterClosing closing"]],
  ["debate report opening", ["report beforeOpening opening"]],
  ["opening vote report closing", ["vote beforeReport report"]],
])("in the order %s finds %j", (order, expected) => {
  const meetings = (order.split(" ") as (keyof typeof MEETINGS)[]).map((id, at) => ({
    ...meeting(id, id, MEETINGS[id][0], NINE + 120 * at),
    agenda: [{ title: MEETINGS[id][1], minutes: null, speaker: "" }],
  }))
  expect(outOfCourse(meetings).map((found) => `${found.meeting.id} ${found.how} ${found.other.id}`)).toEqual(expected)
})
