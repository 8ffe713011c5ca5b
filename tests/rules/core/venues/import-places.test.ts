import { expect, test } from "vitest"
import { type KnownVenues, planRoomsImport } from "@/lib/core/venues/rules/import/plan"
import { readRoomsFile } from "@/lib/core/venues/rules/import/read"
import type { RoomsImportPlan } from "@/lib/core/venues/rules/import/types"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Cell } from "@/lib/kernel/sheets/sheet"

/** An office with these rooms, each written as "venue/room". */
function officeWith(...titles: string[]): KnownVenues {
  const rooms = titles.map((id): RoomDto => {
    const [venueId = "", name = ""] = id.split("/")
    const hours = { opensAt: 0, closesAt: 1440, setUpMinutes: 0, clearAwayMinutes: 0 }
    const size = { layouts: [{ layout: "常用", capacity: 20 }], capacity: 20, hallId: null }
    return { id, venueId, venueName: venueId, address: "", name, floor: "2", equipment: [], ...hours, ...size }
  })
  const venues = [...new Set(rooms.map(({ venueId }) => venueId))].map((id) => ({ id, name: id, address: "" }))
  return { venues, rooms, travel: {} }
}
const planOf = (sheet: string, rows: Cell[][], known = officeWith()): RoomsImportPlan =>
  planRoomsImport(readRoomsFile([{ sheet, rows }]), known)
const listOf = (...names: string[]): Cell[][] => [["会议室", "容量"], ...names.map((name) => [name, 20])]
const placed = ({ rooms }: RoomsImportPlan): string[] =>
  rooms.map(({ venue, values, change }) => `${venue}/${values.name} ${change}`)

test.each([
  ...[
    "Sheet1",
    "sheet 2",
    "工作表1",
    "表1",
    "Table 1",
    "1",
    "",
    "粘贴的内容",
    "Pasted text",
    "rooms",
    "Book1",
    "data (1)",
  ],
  ...[
    "会议室",
    "会场",
    "会议室一览表",
    "县人大常委会会议室一览表",
    "2027年会议室清单（最新）",
    "新建 文本文档",
    "三楼",
  ],
])("the sheet “%s” names no venue, and the preview says where its rooms go", (sheet) => {
  const plan = planOf(sheet, listOf("一厅"))
  expect(placed(plan)).toEqual(["机关/一厅 create"])
  expect(plan.notes).toEqual([{ code: "venue_assumed", data: { venue: "机关", rooms: { list: ["一厅"] } } }])
})

test.each([
  ["云溪宾馆", "云溪宾馆"],
  ["云溪宾馆（东楼）", "云溪宾馆（东楼）"],
  ["云溪宾馆会议室一览表", "云溪宾馆"],
  ["代表之家", "代表之家"],
  ["Hilton", "Hilton"],
  ["Riverside Hotel rooms", "Riverside Hotel"],
])("the sheet “%s” names the venue %s", (sheet, venue) => {
  expect(placed(planOf(sheet, listOf("一厅")))).toEqual([`${venue}/一厅 create`])
})

test.each<[string, string, string[], string[], string[]]>([
  ["where it is", "Sheet1", ["大院/一厅"], ["大院/一厅 unchanged", "机关/二厅 create"], []],
  [
    "in the office before a hotel",
    "Sheet1",
    ["宾馆/一厅", "机关/一厅"],
    ["机关/一厅 unchanged", "机关/二厅 create"],
    [],
  ],
  [
    "with the other rooms of its list",
    "Sheet1",
    ["宾馆/一厅", "大院/一厅", "大院/二厅"],
    ["大院/一厅 unchanged", "大院/二厅 unchanged"],
    [],
  ],
  ["nowhere when two venues fit", "Sheet1", ["宾馆/一厅", "大院/一厅"], ["机关/二厅 create"], ["2 venue_unclear"]],
  [
    "in the venue that has the whole title of its sheet",
    "宾馆会场表",
    ["宾馆会场表/一厅", "宾馆会场表/二厅"],
    ["宾馆会场表/一厅 unchanged", "宾馆会场表/二厅 unchanged"],
    [],
  ],
])("a known room without a venue is looked for %s", (_, sheet, known, rooms, problems) => {
  const plan = planOf(sheet, listOf("一厅", "二厅"), officeWith(...known))
  expect(placed(plan)).toEqual(rooms)
  expect(plan.problems.map(({ row, code }) => `${row} ${code}`)).toEqual(problems)
})

test.each<[string, Record<string, string>, string, string]>([
  ["Sheet1", { 位置: "办公楼三楼" }, "办公楼", "三楼"],
  ["Sheet1", { 位置: "二楼东侧" }, "机关", "二楼东侧"],
  ["Sheet1", { 位置: "十二楼" }, "机关", "十二楼"],
  ["Sheet1", { 位置: "地下一层" }, "机关", "地下一层"],
  ["Sheet1", { 位置: "东侧二楼" }, "机关", "东侧二楼"],
  ["Sheet1", { 所在位置: "综合楼5层" }, "综合楼", "5层"],
  ["Sheet1", { 位置: "2号楼 3F" }, "2号楼", "3F"],
  ["Sheet1", { 位置: "综合楼" }, "综合楼", ""],
  ["Sheet1", { 位置: "办公楼301" }, "办公楼", "301"],
  ["Sheet1", { 位置: "办公楼东侧", 楼层: "3" }, "办公楼", "3 东侧"],
  ["Sheet1", { 位置: "主楼三楼", 场馆: "云溪宾馆" }, "云溪宾馆", "主楼三楼"],
  ["云溪宾馆", { 位置: "主楼三楼" }, "云溪宾馆", "主楼三楼"],
])("in the sheet %s, %o is the venue %s and the floor “%s”", (sheet, cells, venue, floor) => {
  const { rooms } = planOf(sheet, [
    ["会议室", "容量", ...Object.keys(cells)],
    ["一厅", 20, ...Object.values(cells)],
  ])
  expect(rooms.map((room) => [room.venue, room.values.floor])).toEqual([[venue, floor]])
})

test("a location that is blank or too long leaves the room and its floor", () => {
  const rows = [
    ["会议室", "容量", "位置"],
    ["一厅", 20, null],
    ["二厅", 20, "进大门左转".repeat(5)],
  ]
  const plan = planOf("Sheet1", rows, officeWith("机关/一厅", "机关/二厅"))
  expect(placed(plan)).toEqual(["机关/一厅 unchanged", "机关/二厅 unchanged"])
  expect(plan.problems.map(({ row, code }) => [row, code])).toEqual([[3, "location_unread"]])
})

test("columns that are not read are named, with or without a heading", () => {
  const { notes } = planOf("云溪宾馆", [
    ["会议室", "容量", "管理员", "面积"],
    ["一厅", 20, "何立秋", 80, "朝南"],
    ["二厅", 20, "罗小雪", 60, "朝北"],
  ])
  expect(notes).toEqual([
    { code: "columns_left", data: { count: 2, columns: { list: ["管理员", "面积"] } } },
    { code: "no_heading", data: { sheet: "云溪宾馆", columns: { list: ["E"] } } },
  ])
})

test("a room that two sheets without a venue list is imported once", () => {
  const file = readRoomsFile(["Sheet1", "Sheet2"].map((sheet) => ({ sheet, rows: listOf("一厅") })))
  const plan = planRoomsImport(file, officeWith())
  expect(placed(plan)).toEqual(["机关/一厅 create"])
  expect(plan.problems.map(({ sheet, code }) => [sheet, code])).toEqual([["Sheet2", "room_twice"]])
})
