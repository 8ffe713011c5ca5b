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
