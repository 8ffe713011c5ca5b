import { expect, test } from "vitest"
import { readLedger } from "@/tests/support/imports/lists/follow-up"
import { sheetOf } from "@/tests/support/imports/read"

test.each([
  "事项|会议及时间|承办单位|期限\n整理档案|第35次主任会议（2025.11.12）|县档案局|一个月内",
  "2025年11月12日主任会议交办事项\n事项|承办单位|期限\n整理档案|县档案局|一个月内",
])("a period runs from the day in the source or the title: %j", (text) => {
  const { items, preview } = readLedger([sheetOf(text)])
  expect(items).toMatchObject([{ handedOn: "2025-11-12", due: "2025-12-12" }])
  expect(preview.questions).toMatchObject([{ code: "ledger_start", by: "assumption" }])
})

test("without such a day it is asked once", () => {
  const sheet = sheetOf("事项|承办单位|期限\n整理档案|县档案局|一个月内\n修桥|县水利局|一个月内")
  const answered = (answer: string) => readLedger([sheet], { answers: { "ledger_day:": answer } })
  expect(readLedger([sheet]).open).toMatchObject([{ code: "ledger_day", count: 2 }])
  expect(answered("=2025.11.12").items.map(({ due }) => due)).toEqual(["2025-12-12", "2025-12-12"])
  expect(answered("=上月").problems).toContain("day_unreadable")
  expect(answered("skip").problems).toContain("ledger_period_without_start")
})

test.each([
  ["延期至9月30日", "2026-09-30", "2026-09-30"],
  ["原定6月30日（已延期至9月底）", "2026-06-30", "2026-09-30"],
  ["立行立改", "2026-03-17", "2026-03-17"],
])("the deadline %s is read", (text, firstDue, due) => {
  const sheet = sheetOf(`事项|承办单位|交办日期|期限\n修桥|县水利局|2026-03-02|${text}`)
  expect(readLedger([sheet], { answers: { ledger_at_once: "15d" } }).items).toMatchObject([{ firstDue, due }])
})

test("rows that are marked 协办 join their item, and keep what they say", () => {
  const { items } = readLedger([
    sheetOf(
      "事项|承办单位|主办/协办|期限|进展\n修桥|县财政局|协办|2027-03-01|资金已拨\n修桥|县水利局|主办|2027-03-01|正在招标",
    ),
  ])
  expect(items).toMatchObject([{ units: ["县水利局", "县财政局"], keptColumns: [{ text: "县财政局 进展：资金已拨" }] }])
})

test("the item of a struck row is said to stay", () => {
  const sheet = sheetOf("事项|承办单位|期限\n修桥|县水利局|2027-03-01\n护林|县林业局|2027-03-01", {
    struck: [{ row: 1, column: 0 }],
  })
  const { preview } = readLedger([sheet], { items: [{ title: "修桥", unit: "县水利局", state: "accepted" }] })
  expect(preview.notes).toContainEqual({ code: "ledger_left_stay", data: { count: 1, names: { list: ["修桥"] } } })
})
