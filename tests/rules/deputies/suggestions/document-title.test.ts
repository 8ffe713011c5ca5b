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
