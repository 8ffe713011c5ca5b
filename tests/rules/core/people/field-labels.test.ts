import { describe, expect, it } from "vitest"
import { fieldLabel, fieldsShown } from "@/lib/core/people/rules/field-label"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { LOCALES } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { planOf } from "./sample"

it.each([
  ["congress", "代表团/工作组 团内职务 主席团排名 姓名"],
  ["committee", "组别 会内职务 主席台排序 姓名"],
  ["meeting", "组别 会内职务 主席台排序 姓名"],
] as const)("a %s names its fields %s", (assembly, labels) => {
  const t = wordsFor("zh-CN", "people")
  const fields = ["groupName", "duty", "rank", "name"] as const
  expect(fields.map((field) => fieldLabel(field, assembly, t)).join(" ")).toBe(labels)
})

it.each([
  ["congress", [], "duty presidiumDuty executiveGroup"],
  ["committee", [], "duty"],
  ["meeting", ["duty"], "duty"],
  ["committee", ["presidiumDuty"], "duty presidiumDuty"],
] as const)("a %s with values in %j shows %s", (assembly, inUse, shown) => {
  expect(fieldsShown(["duty", "presidiumDuty", "executiveGroup"], assembly, inUse).join(" ")).toBe(shown)
})

describe.each(LOCALES)("the export of a committee in %s", (locale) => {
  const t = wordsFor(locale, "people")
  const headers = rosterSheet([], true, t, { assembly: "committee", inUse: [] }).columns.map(({ header }) => header)

  it("has no delegation and no presidium", () =>
    expect(headers.join()).not.toMatch(/团|执行主席|delegation|presidium/i))

  it.each(["groupName", "duty", "rank", "post"] as const)("is imported again with its column %s", (field) => {
    const [{ columns }] = planOf([{ sheet: "Sheet1", rows: [headers, [1, "张伟"]] }]).preview.tables
    expect(columns.find(({ use }) => use === field)?.heading).toBe(fieldLabel(field, "committee", t))
  })
})
