import { expect, test } from "vitest"
import { proposedAtTable, SHIPPED_STANDARD } from "@/lib/logistics/visits/rules/meals"
import { mealsTable } from "@/lib/logistics/visits/templates/tables"
import { wordsFor } from "@/lib/platform/messages"

test("the staff at a meal are said to be among its heads", () => {
  const times = { from: 240, to: 300 }
  const meal = { extra: 1, served: null, priceFen: 8000, working: true }
  const stops = [{ ...times, title: "午餐", place: "", attendees: [{ name: "郦秋萍" }], meal }]
  const visit = { kind: "reception", visitors: [{ name: "邱敏" }], stops }
  const words = { t: wordsFor("zh-CN", "visits"), locale: "zh-CN", costs: { money: String } }
  const [row] = mealsTable({ event: { zone: "Asia/Shanghai" }, visit, ...words }).rows
  expect(row.slice(2, 4)).toEqual([3, "郦秋萍\n人数含司机等工作人员 1 人"])
})

test.each([
  [[{ meal: null }], false, "甲乙丙"],
  [[], true, "甲乙"],
  [[{ meal: { working: true } }], false, ""],
])("after the stops %j, with fewer hosts %s, a new meal ticks %j", (stops, fewerHosts, ticked) => {
  const visit = { visitors: ["客"], hosts: [..."甲乙丙丁"], stops, standard: { ...SHIPPED_STANDARD, fewerHosts } }
  expect(proposedAtTable(visit).join("")).toBe(ticked)
})
