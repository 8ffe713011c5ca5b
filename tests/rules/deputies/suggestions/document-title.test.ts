import { expect, test } from "vitest"
import { itemOfLines } from "@/lib/deputies/suggestions/rules/from-document"

test.each([
  [["关于优化营商环境", "降低融资成本的建议"]],
  [["关于优化营商环境", "降低融资成本的", "建议"]],
  [["标题：关于优化营商环境", "降低融资成本的建议"]],
])("the title %j is read whole", (lines) => {
  expect(itemOfLines([...lines, "融资成本偏高。"])).toMatchObject({
    title: "关于优化营商环境降低融资成本的建议",
    grounds: "融资成本偏高。",
  })
})

test("a whole title takes nothing of the text", () => {
  expect(itemOfLines(["关于修桥的建议", "群众的意见", "桥已损坏。"]).title).toBe("关于修桥的建议")
})

test.each([
  [["第21号", "关于修桥的建议"], "21"],
  [["县十八届人大一次会议代表建议 第 021 号", "关于修桥的建议"], "21"],
  [["关于修桥的建议", "（第21号）"], "21"],
  [["关于修桥的建议（第21号）"], "21"],
  [["第21号 关于修桥的建议"], "21"],
  [["编号", "21", "关于修桥的建议"], "21"],
  [["建议编号：2027-021", "关于修桥的建议"], "2027-021"],
  [["省政府令第21号", "关于修桥的建议"], ""],
])("the number in %j is %j", (lines, number) => {
  const item = itemOfLines([...lines, "郝守仁", "第3号桥已损坏。"])
  expect(item).toMatchObject({ number, title: "关于修桥的建议", lead: "郝守仁", grounds: "第3号桥已损坏。" })
  expect(item.rest.join()).toContain("21")
})

test.each([
  [["路已损坏。建议多次未果。", "建议县政府修复。", "并加装护栏。"], "建议县政府修复。\n并加装护栏。"],
  [["路已损坏。为此，请尽快修复。", "并加装护栏。"], "为此，请尽快修复。\n并加装护栏。"],
  [["路已损坏。", "因此，群众出行不便。", "特提出以下意见。"], "特提出以下意见。"],
  [["路已损坏。", "希望小学的学生出行不便。"], ""],
  [["建议修路。建议加装护栏。"], ""],
])("the proposal in the undivided text %j is %j", (lines, plan) => {
  const item = itemOfLines(["关于修路的建议", ...lines])
  expect(item.plan).toBe(plan)
  expect((item.grounds + item.plan).replaceAll("\n", "")).toBe(lines.join(""))
})
