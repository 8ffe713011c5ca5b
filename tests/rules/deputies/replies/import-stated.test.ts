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

test("the preview says that 不满意 opens an item again, and counts it among those to be answered", () => {
  const { preview, open, writes } = readSuggestions([
    sheetOf(`编号|标题|提建议人|主办单位|交办日期|答复日期|满意度
15|关于修桥的建议|雷鸣|县水利局|2025-03-12|2025-06-03|不满意
16|关于修路的建议|丁香|县水利局|2025-03-12||
17|关于供水的建议|丁香|县水利局|2025-03-12|2025-06-03|满意`),
  ])
  expect([open, writes.creates[0].signers[0].name]).toEqual([[], "雷鸣"])
  expect(preview.notes.slice(-2)).toMatchObject([
    { code: "handling_ledger_owing", data: { count: 2 } },
    { code: "handling_ledger_again", data: { count: 1, overdue: 1, dues: { list: ["15 (2025-07-03)"] } } },
  ])
})

test("the unit of an item that is not handed over yet is kept", () => {
  const { writes } = readSuggestions([sheetOf("编号|标题|主办单位|交办日期\n1|关于修桥的建议|县水利局|未交办")])
  expect(writes.creates[0].keptColumns).toEqual([{ heading: "拟办情况", text: "主办单位：县水利局" }])
})

test("the class and rating of a reply without its day are kept", () => {
  const text = "编号|标题|主办单位|交办日期|办理结果|满意度\n1|关于修桥的建议|县水利局|2025-03-12|B|不满意"
  const [{ heading, text: kept }] = readSuggestions([sheetOf(text)]).writes.creates[0].keptColumns
  expect([heading, kept]).toEqual(["答复原文", expect.stringMatching(/办理结果：B.*满意度：不满意/s)])
})
