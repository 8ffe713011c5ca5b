import { describe, expect, test } from "vitest"
import { rankedMembers } from "@/lib/core/directory/rules/ranked-members"
import { leaderOrderOf } from "@/lib/core/rank/rules/leader-order"
import { proposeLeaders } from "@/lib/core/rank/rules/propose"
import type { LeaderCandidate, OfficeMembership } from "@/lib/core/rank/schema"

const member = (role: string, more: Partial<OfficeMembership> = {}): OfficeMembership => {
  return { id: "m", kind: "standing", role, rank: null, listNumber: null, holds: true, ...more }
}
const person = (name: string, more: Partial<LeaderCandidate>): LeaderCandidate => {
  return { personId: name, name, unit: "", post: "", isGone: false, memberships: [], stored: [], ...more }
}
const names = (people: readonly { name: string }[]): string => people.map(({ name }) => name).join("")

describe("the proposal", () => {
  test.each<[unit: string, post: string, memberships: OfficeMembership[], title: string | undefined]>([
    ["", "", [member("主任")], "chair"],
    ["县总工会", "主席", [member("副主任")], "vice"],
    ["", "副主任", [member("")], "vice"],
    ["县人大常委会", "党组书记、主任", [], "chair"],
    ["中共青川县委", "县委书记、县人大常委会主任", [], "chair"],
    ["青川县人大常委会", "党组副书记、副主任", [], "firstVice"],
    ["县人大常委会", "党组副书记、副主任", [member("副主任")], "firstVice"],
    ["县政府", "县政府党组副书记", [member("副主任")], "vice"],
    ["县人大", "常务副主任", [], "firstVice"],
    ["县人大常委会办公室", "县人大常委会副主任（正处级）", [], "vice"],
    ["", "县人大常委会副主任兼县总工会主席", [], "vice"],
    ["常委会领导", "副主任", [], "vice"],
    ["县人大常委会", "秘书长", [member("委员")], "secretary"],
    ["县人大常委会办公室", "主任", [member("委员")], "officeHead"],
    ["县人大常委会", "党组成员、办公室主任", [], "officeHead"],
    ["县人大办", "主任", [], "officeHead"],
    ["办公室", "主任", [], "officeHead"],
    ["", "办公室主任", [member("", { kind: "staff" })], "officeHead"],
    ["县人大常委会法工委", "主任", [member("", { kind: "chairpersons" })], "member"],
    ["县人大常委会办公室", "副主任", [member("委员")], undefined],
    ["县人大常委会", "副秘书长", [], undefined],
    ["县人大常委会", "法工委主任", [member("")], undefined],
    ["县人大常委会", "法工委党支部书记、主任", [], undefined],
    ["县人大常委会法工委", "主任", [member("")], undefined],
    ["县人大财经委", "主任委员", [], undefined],
    ["县人大常委会", "主任科员", [], undefined],
    ["城关街道办事处", "主任", [member("")], undefined],
    ["城关街道人大工委", "主任", [], undefined],
    ["县政府办公室", "主任", [member("")], undefined],
    ["县财政局", "办公室主任", [], undefined],
    ["县人民医院", "副主任医师", [member("")], undefined],
    ["市人大常委会", "副主任", [], undefined],
    ["剑阁县人大常委会", "主任", [], undefined],
    ["县人大常委会", "原副主任", [], undefined],
    ["", "主任", [], undefined],
    ["", "主任", [member("委员")], undefined],
    ["", "主任", [member("", { kind: "staff" })], undefined],
    ["县人大常委会", "副主任", [member("副主任", { holds: false })], undefined],
  ])("%s %s %j is %s", (unit, post, memberships, title) => {
    expect(proposeLeaders([person("甲", { unit, post, memberships })], "青川县")[0]?.title).toBe(title)
  })

  test("goes by title, then by rank or 序号, and puts those of no list last", () => {
    const people = [
      person("戊", { unit: "县人大常委会", post: "副主任" }),
      person("己", { memberships: [member("秘书长", { listNumber: 1 })] }),
      person("丁", { memberships: [member("副主任", { listNumber: 3 })] }),
      person("丙", { memberships: [member("副主任", { listNumber: 2 })] }),
      person("乙", { post: "党组副书记、副主任", memberships: [member("副主任", { listNumber: 4 })] }),
      person("甲", { memberships: [member("主任", { listNumber: 5 })] }),
    ]
    expect(names(proposeLeaders(people, "青川县"))).toBe("甲乙丙丁戊己")
  })
})

describe("a confirmed order", () => {
  const placed = (name: string, role: string, title: string, position: number | null): LeaderCandidate =>
    person(name, { memberships: [member(role)], stored: [{ position, title }] })
  const chair = placed("甲", "主任", "chair", 1)
  const others = [
    placed("丙", "副主任", "vice", 3),
    placed("乙", "委员", "", 2),
    placed("丁", "秘书长", "secretary", 4),
  ]

  test.each<[string, LeaderCandidate[], order: string, changed: string]>([
    ["stands as it is", [chair], "甲乙丙丁", ""],
    ["does not ask about somebody who was left out", [chair, placed("戊", "副主任", "vice", null)], "甲乙丙丁", ""],
    [
      "takes a new 副主任 behind the others",
      [chair, person("戊", { memberships: [member("副主任")] })],
      "甲乙丙戊丁",
      "戊",
    ],
    ["drops the dead", [{ ...chair, isGone: true }], "乙丙丁", "甲"],
    ["moves up a 副主任 who becomes 主任", [placed("戊", "主任", "vice", 5)], "戊乙丙丁", "戊"],
  ])("%s", (_, people, order, changed) => {
    const found = leaderOrderOf([...others, ...people], "")
    expect([names(found.leaders), names(found.changed)]).toEqual([order, changed])
    expect(found.state).toBe(changed ? "changed" : "confirmed")
  })
})

test.each([
  ["standing", ["丙 1 委员", "甲 2 主任", "乙 null "]],
  ["committee", ["丙 1 委员", "甲 2 常委会主任", "乙 null "]],
  ["congress", ["乙 null ", "甲 null ", "丙 1 委员"]],
] as const)("a meeting of a body of the kind %s takes its members as %j", (kind, taken) => {
  const members = [
    { personId: "乙", rank: null, role: "" },
    { personId: "甲", rank: null, role: "" },
    { personId: "丙", rank: 1, role: "委员" },
  ]
  const ranked = rankedMembers(members, kind, [{ personId: "甲", name: "甲", post: "", title: "chair" }])
  expect(ranked.map(({ personId, rank, role }) => `${personId} ${rank} ${role}`)).toEqual(taken)
})
