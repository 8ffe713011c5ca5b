import { describe, expect, it } from "vitest"
import { fieldLabel, fieldsShown } from "@/lib/core/people/rules/field-label"
import { PEOPLE_FIELDS } from "@/lib/core/people/rules/import/fields"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { LOCALES } from "@/lib/kernel/locale"
import { mapColumns } from "@/lib/kernel/sheets/sheet"
import { wordsFor } from "@/lib/platform/messages"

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
    const { mapping } = mapColumns([headers], 0, PEOPLE_FIELDS)
    expect(headers[mapping[field]]).toBe(fieldLabel(field, "committee", t))
  })
})
