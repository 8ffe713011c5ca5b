import { expect, test } from "vitest"
import type { KnownVenues } from "@/lib/core/venues/rules/import/plan"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Cell } from "@/lib/kernel/sheets/sheet"
import { readVenues } from "@/tests/support/imports/lists/venues"

/** An office with these rooms, each written as "venue/room". */
function officeWith(...titles: string[]): KnownVenues {
  const rooms = titles.map((id): RoomDto => {
    const [venueId = "", name = ""] = id.split("/")
    const hours = { opensAt: 0, closesAt: 1440, setUpMinutes: 0, clearAwayMinutes: 0 }
    const size = { layouts: [{ layout: "常用", capacity: 20 }], capacity: 20, hallId: null }
    return { id, venueId, venueName: venueId, address: "", name, floor: "2", equipment: [], ...hours, ...size }
  })
  const venues = [...new Set(rooms.map(({ venueId }) => venueId))].map((id) => ({ id, name: id, address: "" }))
  return { venues, rooms, travel: {}, kept: new Map() }
}
const planOf = (sheet: string, rows: Cell[][], known = officeWith()) => readVenues([{ sheet, rows }], { known })
const listOf = (...names: string[]): Cell[][] => [["会议室", "容量"], ...names.map((name) => [name, 20])]
const placed = ({ rows }: ReturnType<typeof readVenues>): string[] =>
  rows.map(({ further, cells, status }) => `${further?.venue ?? ""}/${cells[0]} ${status}`)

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
  expect(plan.preview.notes).toContainEqual({
    code: "venue_assumed",
    data: { venue: "机关", rooms: { list: ["一厅"] } },
  })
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
  [
    "by a question when two venues fit",
    "Sheet1",
    ["宾馆/一厅", "大院/一厅"],
    ["/一厅 waiting", "机关/二厅 create"],
    ["venue"],
  ],
  [
    "in the venue that has the whole title of its sheet",
    "宾馆会场表",
    ["宾馆会场表/一厅", "宾馆会场表/二厅"],
    ["宾馆会场表/一厅 unchanged", "宾馆会场表/二厅 unchanged"],
    [],
  ],
])("a known room without a venue is looked for %s", (_, sheet, known, rooms, questions) => {
  const plan = planOf(sheet, listOf("一厅", "二厅"), officeWith(...known))
  expect(placed(plan)).toEqual(rooms)
  expect(plan.open.map(({ code }) => code)).toEqual(questions)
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
  const {
    writes: { rooms },
  } = planOf(sheet, [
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
  expect(placed(plan)).toEqual(["机关/一厅 unchanged", "机关/二厅 update"])
  expect(plan.writes.rooms).toMatchObject([{ values: { floor: "2" }, keptColumns: [{ heading: "位置" }] }])
})

test("further columns are kept, with or without a heading", () => {
  const { writes } = planOf("云溪宾馆", [
    ["会议室", "容量", "管理员", "面积"],
    ["一厅", 20, "何立秋", 80, "朝南"],
  ])
  expect(writes.rooms[0].keptColumns.map(Object.values).join(" ")).toBe("管理员,何立秋 面积,80 E,朝南")
})

test("a room that two sheets list is imported once, unless they are two venues", () => {
  const inSheets = (...names: string[]) => placed(readVenues(names.map((sheet) => ({ sheet, rows: listOf("一厅") }))))
  expect(inSheets("Sheet1", "Sheet2")).toEqual(["机关/一厅 create", "机关/一厅 joined"])
  expect(inSheets("云溪宾馆", "人民会堂")).toEqual(["云溪宾馆/一厅 create", "人民会堂/一厅 create"])
})

test("a title names the venue where nothing else does", () => {
  expect(placed(planOf("Sheet1", [["2027年云溪宾馆会议室一览表"], ...listOf("一厅")]))).toEqual([
    "云溪宾馆/一厅 create",
  ])
})

test("an office's list with 位置 and 桌型 is read without a question, and Sheet1 is no venue", () => {
  const { writes, open } = planOf("Sheet1", [
    ["序号", "会议室名称", "位置", "容纳人数", "桌型"],
    [1, "第二会议室", "三楼", 40, "回形"],
  ])
  expect([open, writes.rooms]).toMatchObject([
    [],
    [{ venue: "机关", values: { floor: "三楼", layouts: [{ layout: "回形", capacity: 40 }] } }],
  ])
})

const addressed = (rows: string[], known = officeWith()) => {
  const { writes: plan, problems } = planOf(
    "Sheet1",
    [["名称", "座位数", "地址"], ...rows.map((row) => row.split("|"))],
    known,
  )
  const addresses = new Map([...known.venues, ...plan.venues].map(({ name, address }) => [name, address]))
  return [
    ...plan.rooms.map(({ venue, values }) => [venue, values.name, addresses.get(venue), values.floor].join("|")),
    ...problems,
  ]
}

test("rooms without a venue that lie at different addresses each keep their own", () => {
  expect(addressed(["三楼会议室|30|县人大机关三楼", "政务中心报告厅|200|滨江路18号", "多功能厅|80|文化路2号"])).toEqual(
    ["县人大机关|三楼会议室|县人大机关三楼|", "政务中心|政务中心报告厅|滨江路18号|", "文化路2号|多功能厅|文化路2号|"],
  )
})

test("addresses that differ only in the floor give the rooms their floors", () => {
  expect(addressed(["第一会议室|30|人民路1号三楼", "第二会议室|20|人民路1号五楼东侧"])).toEqual([
    "机关|第一会议室|人民路1号|三楼",
    "机关|第二会议室|人民路1号|五楼东侧",
  ])
})

test("a new room elsewhere does not move the office's own building, and a known room does", () => {
  const office = officeWith("机关/第一会议室")
  const known = {
    ...office,
    venues: office.venues.map((venue) => ({ ...venue, address: "人民路1号" })),
    rooms: office.rooms.map((room) => ({ ...room, address: "人民路1号" })),
  }
  expect(addressed(["报告厅|200|滨江路18号", "接待室|10|人民路1号"], known)).toEqual([
    "滨江路18号|报告厅|滨江路18号|",
    "机关|接待室|人民路1号|",
  ])
  expect(addressed(["第一会议室|30|新华路9号", "接待室|10|新华路9号"], known)).toEqual([
    "机关|第一会议室|新华路9号|2",
    "机关|接待室|新华路9号|",
  ])
})

test("a room elsewhere does not take the address of a venue that only the sheet's name gives", () => {
  const rows = [
    ["名称", "座位数", "地址"],
    ["第一会议室", 30, "人民路1号"],
    ["报告厅", 200, "滨江路18号"],
  ]
  const { writes, problems } = planOf("办公室", rows)
  expect([writes.rooms.map(({ values }) => values.name), problems]).toEqual([["第一会议室"], ["venue_elsewhere"]])
})
