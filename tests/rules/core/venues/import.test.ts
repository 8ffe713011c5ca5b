import { readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import { readHours } from "@/lib/core/venues/rules/hours"
import { roomsTable } from "@/lib/core/venues/rules/import/export"
import { venueSheetOf } from "@/lib/core/venues/rules/import/list"
import type { KnownVenues } from "@/lib/core/venues/rules/import/plan"
import type { RoomDto } from "@/lib/core/venues/schema"
import { clockText } from "@/lib/kernel/day-minutes"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { wordsFor } from "@/lib/platform/messages"
import { readTables } from "@/lib/platform/xlsx"
import { NO_VENUES, readVenues } from "@/tests/support/imports/lists/venues"

const sampleTables = async (): Promise<Table[]> => {
  const bytes = readFileSync("prisma/sample/county-session/rooms.xlsx")
  const tables = await readTables({ name: "rooms.xlsx", bytes })
  if (!tables.ok) throw new Error(tables.refusal.code)
  return tables.value
}
const list = (...rows: Cell[][]): Table[] => [{ sheet: "会场", rows }]

/** What a file would write, with the errors and warnings of its rows. */
function planOf(tables: Table[], known = NO_VENUES) {
  const { writes, rows, open } = readVenues(tables, { known })
  const problems = rows.flatMap(({ row, problems: own = [] }) =>
    own
      .filter(({ severity }) => severity !== "note")
      .map(({ field, code, data }) => ({ row, field, code, value: data?.value })),
  )
  return { ...writes, rows, problems: [...open, ...problems] }
}

/** The same with the values of its rooms side by side. */
function fileOf(tables: Table[], known = NO_VENUES) {
  const plan = planOf(tables, known)
  return { ...plan, rooms: plan.rooms.map(({ venue, values }) => ({ venue, ...values })) }
}

/** What is known after a plan was carried out. */
function carriedOut(plan: ReturnType<typeof planOf>): KnownVenues {
  const venues = plan.venues.map((venue) => ({ id: `v-${venue.name}`, name: venue.name, address: venue.address }))
  const rooms = plan.rooms.map(
    ({ venue, values }): RoomDto => ({
      ...values,
      id: `r-${values.name}`,
      venueId: `v-${venue}`,
      venueName: venue,
      address: "",
      capacity: values.layouts[0]?.capacity ?? 0,
      hallId: null,
    }),
  )
  const kept = new Map(plan.rooms.map(({ values, keptColumns }) => [`r-${values.name}`, keptColumns]))
  return {
    venues,
    rooms,
    kept,
    travel: Object.fromEntries(plan.travel.map((t) => [`v-${t.from}>v-${t.to}`, t.minutes])),
  }
}

describe("the sample's rooms", () => {
  test("are 13 in two venues, 15 minutes apart", async () => {
    const plan = planOf(await sampleTables())
    expect(plan.problems).toEqual([])
    expect(plan.venues.map(({ name, address }) => [name, address])).toEqual([
      ["人民会堂", "县城中山路1号"],
      ["云溪宾馆", "滨河路18号"],
    ])
    expect(plan.rooms).toHaveLength(13)
    expect(plan.rooms[0]?.values).toEqual({
      id: undefined,
      name: "大礼堂",
      floor: "1-2",
      layouts: [{ layout: "剧院式", capacity: 712 }],
      equipment: ["扩声", "投影", "表决器", "国歌音频", "同期录音"],
      opensAt: 360,
      closesAt: 1380,
      setUpMinutes: 40,
      clearAwayMinutes: 30,
      openDays: "ALL",
      bookable: true,
      needsApproval: false,
      keeperId: null,
      freeAfterMinutes: 0,
    })
    expect(plan.travel.map(({ from, to, minutes }) => [from, to, minutes])).toEqual([
      ["人民会堂", "云溪宾馆", 15],
      ["云溪宾馆", "人民会堂", 15],
    ])
  })

  test("change nothing when they are read again, and one thing when one cell was corrected", async () => {
    const tables = await sampleTables()
    const known = carriedOut(planOf(tables))
    expect(planOf(tables, known)).toMatchObject({ venues: [], rooms: [], travel: [], problems: [] })
    const row = tables[0]?.rows[2]
    if (row) row[3] = 36
    const plan = planOf(tables, known)
    expect(plan.rooms.map(({ values }) => values.id)).toEqual(["r-贵宾室"])
    expect(plan.rows.flatMap(({ changes = [] }) => changes)).toMatchObject([{ from: "沙发围坐 30", to: "沙发围坐 36" }])
  })
})

describe("other offices' tables", () => {
  test("other headings, merged venues, several layouts of one room, times written otherwise", () => {
    const file = fileOf(
      list(
        ["2027年会议室一览"],
        ["地点", "会议室名称", "楼层", "可容纳人数", "摆台", "布场时间（分）", "开放时间", "设施"],
        ["政务中心", "报告厅", "3F", "约 300 人", "剧院式", "30分钟", "8:00～22:00", "扩声、投影；录播"],
        [null, "报告厅", null, 120, "课桌式", null, null, null],
        [null, "第二会议室", 2, "４０座", null, 10, "全天", null],
      ),
    )
    expect(file.problems).toEqual([])
    expect(file.rooms.map(({ venue, name, layouts }) => [venue, name, layouts])).toEqual([
      [
        "政务中心",
        "报告厅",
        [
          { layout: "剧院式", capacity: 300 },
          { layout: "课桌式", capacity: 120 },
        ],
      ],
      ["政务中心", "第二会议室", [{ layout: "常用", capacity: 40 }]],
    ])
    expect(file.rooms[0]).toMatchObject({
      opensAt: 480,
      closesAt: 1320,
      setUpMinutes: 30,
      equipment: ["扩声", "投影", "录播"],
    })
    expect(file.rooms[1]).toMatchObject({ opensAt: 0, closesAt: 1440, setUpMinutes: 10, floor: "2" })
  })

  test.each<[Cell, Cell, unknown]>([
    ["剧院式300人，课桌式150人", null, ["剧院式 300", "课桌式 150"]],
    ["300（剧院式）", null, ["剧院式 300"]],
    ["1,200座", "剧院式", ["剧院式 1200"]],
    [null, "剧院式300、回形40", ["剧院式 300", "回形 40"]],
    ["20人左右", null, ["常用 20"]],
    ["最多20人", "回形", ["回形 20"]],
    ["12 seats", null, ["常用 12"]],
    ["50-60人", "回形", ["回形 60"]],
    ["8.0E+01", null, ["常用 80"]],
    ["300余人", null, ["常用 300"]],
    ["300座（固定）", null, ["常用 300"]],
    ["宴会40桌×10人", null, ["宴会 400"]],
    ["40桌（每桌10人）", null, ["常用 400"]],
    ["40桌/400人", null, ["常用 400"]],
    ["10排×20座", null, ["常用 200"]],
    ["12*8", null, undefined],
    ["宴会40桌", null, undefined],
    ["剧院式300 课桌式150", null, ["剧院式 300", "课桌式 150"]],
  ])("capacity %s, layout %s", (capacity, layout, expected) => {
    const { rooms } = fileOf(list(["场馆", "会场", "容量", "布局"], ["甲", "厅", capacity, layout]))
    expect(rooms[0]?.layouts?.map((one) => `${one.layout} ${one.capacity}`)).toEqual(expected)
  })

  test("a layout whose capacity cannot be told leaves out itself, not its room", () => {
    const header = ["会议室", "剧院式", "宴会式"]
    const apart = fileOf(list(header, ["一厅", 300, "宴会40桌"], ["二厅", 200, "宴会 20桌×10人"]))
    const together = fileOf(list(["场馆", "会场", "容量"], ["甲", "厅", "剧院式300；宴会40桌"]))
    const layouts = [apart, together].map(({ rooms }) =>
      rooms.map((room) => room.layouts?.map((one) => `${one.layout} ${one.capacity}`)),
    )
    expect(layouts).toEqual([[["剧院式 300"], ["剧院式 200", "宴会式 200"]], [["剧院式 300"]]])
    expect([...apart.problems, ...together.problems].map(({ code, value }) => [code, value])).toEqual([
      ["layout_unread", "宴会式 宴会40桌"],
      ["layout_unread", "宴会40桌"],
    ])
  })

  test("a column for each layout, as hotels write it", () => {
    const { rooms } = fileOf(
      list(
        ["会议室", "面积", "剧院式", "课桌式", "U型"],
        ["一厅", "400㎡", 300, "150人", "—"],
        ["二厅", "80㎡", 60, null, 24],
      ),
    )
    expect(rooms.map(({ layouts }) => layouts?.map((one) => `${one.layout} ${one.capacity}`))).toEqual([
      ["剧院式 300", "课桌式 150"],
      ["剧院式 60", "U型 24"],
    ])
  })

  test("layouts in a second row of headings, under 容纳人数", () => {
    const { rooms } = fileOf(
      list(
        ["会场名称", "楼层", "容纳人数", null, null],
        [null, null, "剧院式（人）", "课桌式（人）", "回形"],
        ["一厅", "2", 120, 60, 40],
      ),
    )
    expect(rooms).toMatchObject([
      {
        name: "一厅",
        floor: "2",
        layouts: [{ capacity: 120 }, { layout: "课桌式", capacity: 60 }, { layout: "回形" }],
      },
    ])
  })

  test("a room out of use is left out and named", () => {
    const file = list(["会场", "座位数", "状态"], ["301", 30, "正常"], ["302", 30, "维修中"], ["303", 30, "停用"])
    const { rooms, problems } = fileOf(file)
    expect(rooms.map(({ name }) => name)).toEqual(["301"])
    expect(problems.map(({ row, code, value }) => [row, code, value])).toEqual([
      [3, "row_gone", "维修中"],
      [4, "row_gone", "停用"],
    ])
  })

  test("lengths of time, and lines that are no rooms", () => {
    const file = fileOf(
      list(
        ["场馆", "会场", "容量", "布置时间"],
        ["甲", "一厅", 20, "半小时"],
        ["甲", "二厅", 20, "1.5小时"],
        ["合计", null, 40],
        ["注：周末不开放"],
      ),
    )
    expect(file.rooms.map(({ setUpMinutes }) => setUpMinutes)).toEqual([30, 90])
    expect(file.rows.map(({ status }) => status)).toEqual(["create", "create", "skipped", "skipped"])
  })

  test("a list of travel times; the way back takes as long where nothing else is said", () => {
    const file = fileOf([
      ...list(["场馆", "会场", "容量"], ...[..."甲乙丙"].map((venue) => [venue, "厅", 20])),
      {
        sheet: "车程",
        rows: [
          ["出发", "到达", "分钟"],
          ["甲", "乙", 10],
          ["乙", "甲", 12],
          ["甲", "丙", "20分钟"],
        ],
      },
    ])
    expect(file.travel.map(({ from, to, minutes }) => `${from}${to}${minutes}`)).toEqual([
      "甲乙10",
      "乙甲12",
      "甲丙20",
      "丙甲20",
    ])
  })

  test("a matrix half filled in, with a stranger", () => {
    const tables = [
      ...list(["场馆", "会场", "容量"], ["甲", "一号厅", 20], ["乙", "二号厅", 20]),
      {
        sheet: "路程",
        rows: [
          [null, "甲", "乙", "丁"],
          ["甲", 0, 10, 5],
          ["乙", null, 0, null],
          ["丁", null, null, 0],
        ],
      },
    ]
    const plan = planOf(tables)
    expect(plan.travel.map(({ from, to, minutes }) => `${from}${to}${minutes}`)).toEqual(["甲乙10", "乙甲10"])
    expect(plan.problems.map(({ code, value }) => [code, value])).toEqual([["unknown_venue", "丁"]])
  })

  test.each<[string, Cell[], string, string]>([
    ["no venue", [null, "厅", 20, "全天", 10], "venue", "cell_needed"],
    ["no room", ["甲", null, 20, "全天", 10], "name", "cell_needed"],
    ["capacity in words", ["甲", "厅", "很多", "全天", 10], "capacity", "number_unreadable"],
    ["capacity 0", ["甲", "厅", 0, "全天", 10], "capacity", "number_outside"],
    ["margin of two days", ["甲", "厅", 20, "全天", 2880], "setUpMinutes", "number_outside"],
    ["hours backwards", ["甲", "厅", 20, "22:00-08:00", 10], "hours", "hours_wrong"],
    ["hours in words", ["甲", "厅", 20, "白天", 10], "hours", "hours_unreadable"],
    ["a formula", ["甲", "厅", { formula: true, text: "=1+1" }, "全天", 10], "capacity", "formula_unread"],
    ["a name without end", ["甲", "厅".repeat(61), 20, "全天", 10], "name", "too_long"],
  ])("marks %s and leaves the row out", (_, row, field, code) => {
    const file = fileOf(list(["场馆", "会场", "容量", "开放时间", "布置时间"], row, ["乙", "好厅", 20, "全天", 5]))
    expect(file.problems.map((problem) => [problem.row, problem.field, problem.code])).toEqual([[2, field, code]])
    expect(file.rooms.map((room) => room.name)).toEqual(["好厅"])
  })

  test("names a second row that contradicts the first", () => {
    const file = fileOf(
      list(["场馆", "会场", "楼层", "容量", "布局"], ["甲", "厅", 1, 20, "回形"], ["甲", "厅", 2, 30, "回形"]),
    )
    expect(file.problems.map((problem) => problem.code)).toEqual(["layout_twice", "differs_from_above"])
  })

  test("a new room without a capacity is left out, a known one keeps its own", () => {
    const rows = list(["场馆", "会场", "容量"], ["甲", "厅", 20])
    const known = carriedOut(planOf(rows))
    const plan = planOf(list(["场馆", "会场", "楼层"], ["甲", "厅", "3"], ["甲", "新厅", "3"]), known)
    expect(plan.rooms).toMatchObject([{ values: { name: "厅", floor: "3", layouts: [{ capacity: 20 }] } }])
    expect(plan.problems.map((problem) => [problem.row, problem.code])).toEqual([[3, "capacity_missing"]])
  })

  test("a roster and a schedule beside the rooms are not read", async () => {
    const tables = [
      ...(await sampleTables()),
      {
        sheet: "人员名单",
        rows: [
          ["姓名", "性别"],
          ["丁伟", "男"],
        ],
      },
      {
        sheet: "日程",
        rows: [
          ["日期", "会议", "会场"],
          ["1月12日", "开幕大会", "别处"],
        ],
      },
    ]
    expect(tables.map(venueSheetOf)).toEqual(["rooms", "travel", null, null])
    expect(planOf(tables).problems).toEqual([])
  })

  test.each([
    ["车程（小时）", [90, 90]],
    ["路程（公里）", []],
  ])("a number under %s has that unit", (heading, expected) => {
    const rooms = list(["场馆", "会场", "容量"], ["甲", "厅", 20], ["乙", "厅", 20])
    const { travel } = planOf([
      ...rooms,
      {
        sheet: "路程",
        rows: [
          ["出发", "到达", heading],
          ["甲", "乙", 1.5],
        ],
      },
    ])
    expect(travel.map(({ minutes }) => minutes)).toEqual(expected)
  })

  test.each(["zh-CN", "en"] as const)("the export in %s is read back unchanged", (locale) => {
    const known = carriedOut(
      planOf(list(["场馆", "会场", "容量", "设备", "面积"], ["甲", "厅", "剧院式300，回形40", "扩声、投影", 80])),
    )
    const { columns, rows } = roomsTable(known.rooms, known.kept, (field) =>
      wordsFor(locale, "venues")(`import.fields.${field}`),
    )
    const again = planOf(
      list(
        columns.map(({ header }) => header),
        ...rows,
      ),
      known,
    )
    expect([rows[0]?.at(-1), again.problems, again.rows.map(({ status }) => status)]).toEqual([
      "80",
      [],
      ["unchanged", "joined"],
    ])
  })
})

test.each([
  ["06:00-23:00", "06:00 23:00"],
  ["6:00—23:00", "06:00 23:00"],
  ["８：００至２２：００", "08:00 22:00"],
  ["8点-22点30分", "08:00 22:30"],
  ["上午8点至下午6点", "08:00 18:00"],
  ["全天", "00:00 24:00"],
  ["8:00-12:00，14:00-18:00", null],
  ["周一至周五 8:00-18:00", null],
  ["8:00-25:00", null],
  ["8:00", null],
  ["", null],
])("opening hours %s", (text, expected) => {
  const hours = readHours(text)
  expect(hours && `${clockText(hours.opensAt)} ${clockText(hours.closesAt)}`).toBe(expected)
})
