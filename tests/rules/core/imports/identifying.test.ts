import { expect, test } from "vitest"
import { readRecords } from "@/tests/support/imports/lists/attendance"
import { readGuests } from "@/tests/support/imports/lists/lodging"
import { readHistory } from "@/tests/support/imports/lists/seat-history"
import { sheetOf } from "@/tests/support/imports/read"
import { person } from "@/tests/support/plain"

const GROUP = { heading: "代表团原文", text: "第一代表团" }
const UNIT = { heading: "工作单位原文", text: "县医院" }

test.each([
  ["", [GROUP]],
  ["第十一代表团", [GROUP]],
  ["第一代表团", []],
])("a guest of the delegation %j keeps the row of their group as %j", (groupName, kept) => {
  const people = [person("郝守仁", { sex: "MALE", groupName })]
  const { writes } = readGuests([sheetOf("房号|姓名|性别\n第一代表团\n301|郝守仁|男")], { people })
  expect(writes.needs[0].keptColumns).toEqual(kept)
})

test("what a guest has kept comes back from an export as it was", () => {
  const sheet = sheetOf("姓名|代表团|代表团原文|工作单位原文\n郝守仁|出席|第一代表团|县医院")
  const { open, writes } = readGuests([sheet])
  expect([open, writes.needs[0].keptColumns]).toEqual([[], [GROUP, UNIT]])
})

test("an earlier seat and a record of attendance keep a unit that the person lacks", () => {
  expect(readHistory([sheetOf("姓名|工作单位|排号\n赵德厚|县医院|3")]).writes[0].keptColumns).toEqual([UNIT])
  const people = [{ id: "1", name: "郝守仁", phone: "", belongs: ["", "第一代表团"], label: "郝守仁" }]
  const sheet = sheetOf(
    "姓名|代表团|工作单位|日期|会议|出席情况\n郝守仁|第一代表团|县医院|2026-03-10|常委会第20次会议|出席",
  )
  expect(readRecords([sheet], { people }).writes.creates[0].keptColumns).toEqual([UNIT])
})
