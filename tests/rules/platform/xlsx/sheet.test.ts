import { expect, it } from "vitest"
import { firstHeader } from "@/lib/core/imports/rules/header"
import { Vocabulary } from "@/lib/core/imports/rules/headings"
import { EVENT_PEOPLE } from "@/lib/core/people/rules/import/list"
import { columnName, normaliseHeader, textOf } from "@/lib/kernel/sheets/sheet"

it.each([
  [19900001009, "19900001009"],
  [1e20, "100000000000000000000"],
  [0.5, "0.5"],
  [true, "TRUE"],
  [{ formula: true as const, text: "=A1" }, "=A1"],
  [null, ""],
])("text of %j is %j", (cell, text) => expect(textOf(cell)).toBe(text))

it.each([
  [0, "A"],
  [25, "Z"],
  [26, "AA"],
  [701, "ZZ"],
])("column %i is %s", (index, name) => expect(columnName(index)).toBe(name))

it("looks at long cells only once", () => {
  const rows = Array.from({ length: 15 }, () => Array.from({ length: 12 }, () => "(".repeat(32_767)))
  expect(firstHeader(rows, new Vocabulary(EVENT_PEOPLE))).toMatchObject({ known: 0 })
})

it("normalises headings", () => expect(normaliseHeader(" 手　机\n（必填）* ")).toBe("手机"))
