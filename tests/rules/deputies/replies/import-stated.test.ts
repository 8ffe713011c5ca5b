import { expect, test } from "vitest"
import { readSuggestions } from "@/tests/support/imports/lists/suggestions"
import { sheetOf } from "@/tests/support/imports/read"

test("an office's 状态 and its count of signers are kept, and the assumed deadline is stated", () => {
  const { writes, preview } = readSuggestions([
    sheetOf("编号|标题|提出人|主办单位|交办日期|状态\n1|关于修桥的建议|石春花等5人|县水利局|2026-03-01|已面商"),
  ])
  expect(writes.creates[0].keptColumns.map(({ text }) => text)).toEqual(["已面商", "石春花等5人"])
  expect(preview.notes).toContainEqual({
    code: "handling_ledger_no_due",
    data: { count: 1, amount: 3, unit: "months" },
  })
})

test("a column of roles tells assisting units from those that reply", () => {
  const { writes } = readSuggestions([
    sheetOf(
      "编号|标题|承办单位|主办/协办|交办日期\n1|关于修桥的建议|县财政局|协办|2026-03-01\n1|关于修桥的建议|县水利局|主办|2026-03-01",
    ),
  ])
  expect(writes.creates).toMatchObject([{ parts: [{ unit: "县水利局" }], assisting: ["县财政局"] }])
})

test("the preview says that assisting units of open items are not asked for an opinion", () => {
  const { preview } = readSuggestions([
    sheetOf(`编号|标题|主办单位|会办单位|交办日期|答复日期
1|关于修桥的建议|县水利局|县财政局|2026-03-01|
2|关于修路的建议|县水利局|县财政局|2026-03-01|2026-04-01
3|关于供水的建议|县水利局||2026-03-01|`),
  ])
  expect(preview.notes).toContainEqual({ code: "handling_ledger_assisting", data: { count: 1 } })
})
