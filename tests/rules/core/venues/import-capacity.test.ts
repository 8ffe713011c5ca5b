import { expect, test } from "vitest"
import { readVenues } from "@/tests/support/imports/lists/venues"
import { sheetOf } from "@/tests/support/imports/read"

test.each([
  ["容量", "30-40"],
  ["容量", "约30人～40人"],
  ["容量", "课桌式30至40人"],
  ["课桌式", "30—40"],
])("of a range under %s, %s, the larger number counts with a warning", (heading, cell) => {
  const { writes, problems } = readVenues([sheetOf(`会场|${heading}\n一号厅|${cell}`)])
  expect([writes.rooms[0].values.layouts[0].capacity, problems]).toEqual([40, ["capacity_range"]])
})

test("a capacity that none of the layouts has is kept", () => {
  const { writes, problems } = readVenues([sheetOf("会场|最大容量|课桌式\n一号厅|300|150\n二号厅|80|80")])
  expect(problems).toEqual(["capacity_kept"])
  expect(JSON.stringify(writes.rooms[0])).toContain('{"heading":"容量","text":"300"}')
})

test("the further columns of travel times are named as not read", () => {
  const { preview } = readVenues([sheetOf("出发|到达|分钟|备注\n机关|云溪宾馆|10|步行")])
  expect(preview.notes).toContainEqual({ code: "columns_unread", data: { columns: { list: ["备注"] } } })
})
