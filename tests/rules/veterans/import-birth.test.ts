import { expect, test } from "vitest"
import { readRoll } from "@/tests/support/imports/lists/veterans"
import { sheetOf } from "@/tests/support/imports/read"

test("a short year is read, and a birthday that is no date is kept", () => {
  const { writes } = readRoll([sheetOf("姓名|生日\n侯德昌|49.12.3\n毛月娥|农历八月十五\n龚学海|12.3")])
  expect(writes.map(({ details }) => details)).toMatchObject([
    { bornOn: "1949-12-03", keptColumns: [] },
    { bornOn: "", keptColumns: [{ heading: "生日（原文）", text: "农历八月十五" }] },
    { bornOn: "", keptColumns: [{ text: "12.3" }] },
  ])
})
