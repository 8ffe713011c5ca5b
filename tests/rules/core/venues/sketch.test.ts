import { describe, expect, test } from "vitest"
import { readSketch } from "@/lib/core/venues/rules/exchange/sketch"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { validateHall } from "@/lib/core/venues/rules/hall-check"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"

/** One line a row, cells parted by "|"; "." is an empty cell. */
const sheet = (text: string, name = "Sheet1"): Table => ({
  sheet: name,
  rows: text
    .trim()
    .split("\n")
    .map((line) =>
      line
        .trim()
        .split("|")
        .map((cell): Cell => (cell === "." || cell === "" ? null : /^\d+$/.test(cell) ? Number(cell) : cell)),
    ),
})
const read = (...tables: Table[]) => {
  const outcome = readSketch(tables, "大会议室")
  if (!outcome.ok) throw new Error(outcome.refusal.code)
  const { description, notes } = outcome.value
  return { description, notes, geometry: hallGeometry(description), problems: validateHall(description) }
}
const names = (geometry: ReturnType<typeof hallGeometry>, area: string) =>
  geometry.seats.filter((seat) => seat.area === area).map((seat) => `${seat.rowLabel}-${seat.label}`)

const PLAN = `
  .|.|.|主席台|.|.|.|.
  .|.|2|1|3|.|.|.
  .|.|.|.|.|.|.|.
  .|.|.|.|.|.|发言席|.
  1排|3|1|.|2|4|.|东门
  2排|3|1|柱|2|4|.|.
  .|.|.|.|.|.|.|.
  3排|.|1|.|2|×|.|.
  .|.|票箱|.|.|.|.|南门`

describe("a hall drawn into a spreadsheet", () => {
  const { description, geometry, problems, notes } = read(sheet(PLAN))

  test("has the seats, rows, aisle and numbers of the sheet", () => {
    expect(problems).toEqual([])
    expect(notes).toEqual({ seats: 14, formulas: [], otherSheets: [], ignored: [] })
    expect(names(geometry, "0")).toEqual(["1-3", "1-1", "1-2", "1-4", "2-3", "2-1", "2-2", "2-4", "3-1", "3-2", "3-4"])
    expect(description.sections[0]?.numbering).toEqual({ scheme: "center-out", oddSide: "left" })
    const x = (id: string) => geometry.seats.find((seat) => seat.id === id)?.x ?? 0
    expect(x("0/0/2") - x("0/0/1")).toBeCloseTo(1.8)
    expect(x("0/2/0")).toBeCloseTo(x("0/0/1"))
  })

  test("has the cross aisle, the blocked seat, stage, lectern, pillar, box and doors", () => {
    const seat = (id: string) => geometry.seats.find((one) => one.id === id)
    expect((seat("0/2/0")?.y ?? 0) - (seat("0/1/1")?.y ?? 0)).toBeCloseTo(2)
    expect(seat("0/2/2")).toMatchObject({ blocked: true, label: "4" })
    expect(names(geometry, "stage")).toEqual(["1-2", "1-1", "1-3"])
    expect(description.stage?.lectern).toBe("right")
    expect(geometry.fixtures.map(({ kind, area }) => `${kind} ${area}`)).toEqual(["pillar 0", "ballotBox 0"])
    expect(geometry.fixtures[0]?.x).toBeCloseTo(geometry.axis)
    expect(geometry.doors.map(({ name, side }) => `${name} ${side}`)).toEqual(["东门 right", "南门 back"])
  })

  test("is the same hall with the stage below and the sheet turned", () => {
    const turned = sheet(PLAN)
    const width = Math.max(...turned.rows.map((row) => row.length))
    turned.rows = turned.rows
      .map((row) => [...Array.from({ length: width }, (_, at) => row[width - 1 - at] ?? null)])
      .reverse()
    const other = read(turned)
    expect(names(other.geometry, "0")).toEqual(names(geometry, "0"))
    expect(names(other.geometry, "stage")).toEqual(names(geometry, "stage"))
    expect(other.geometry.seats.map((seat) => seat.x - other.geometry.axis)).toEqual(
      geometry.seats.map((seat) => seat.x - geometry.axis),
    )
  })
})

test.each<[string, string, string[]]>([
  [
    "dots for seats: numbered from the middle",
    "●|●|.|●|●\n●|●|.|●|●",
    ["1-3", "1-1", "1-2", "1-4", "2-3", "2-1", "2-2", "2-4"],
  ],
  ["numbers from the left", "1|2|.|3|4\n1|2|.|3|4", ["1-1", "1-2", "1-3", "1-4", "2-1", "2-2", "2-3", "2-4"]],
  ["numbers that follow no rule stay as they are", "7|9|8", ["1-7", "1-9", "1-8"]],
  ["letters for rows, standing apart", "A|.|1|2\nB|.|1|2", ["A-1", "A-2", "B-1", "B-2"]],
  ["rows counted at both edges of bare seats", "1|○|○|1\n2|○|○|2", ["1-1", "1-2", "2-1", "2-2"]],
  ["rows that look like numbers of seats are seats", "1|2|3\n1|2|3", ["1-1", "1-2", "1-3", "2-1", "2-2", "2-3"]],
  ["a hole inside a row", "1|2|3\n1|.|2", ["1-1", "1-2", "1-3", "2-1", "2-2"]],
])("%s", (_, text, expected) => {
  const { geometry, problems } = read(sheet(text))
  expect(problems).toEqual([])
  expect(names(geometry, "0")).toEqual(expected)
})

describe("what is written around the seats is no seat", () => {
  const BARE = ["1-1", "1-2", "1-3", "2-1", "2-2", "2-3"]
  test.each<[string, string, string[]]>([
    ["row labels at the left, numbers above", ".|1|2|3\n1排|□|□|□\n2排|□|□|□", BARE],
    ["row labels at the right", "1|2|3|1排\n1|2|3|2排", BARE],
    ["row labels at the right, apart, without the word", "1|2|3|.|1\n1|2|3|.|2", BARE],
    ["on both sides", "第1排|1|2|3|第1排\n第2排|1|2|3|第2排", BARE],
    ["in the aisle", "1|1排|2|3\n1|2排|2|3", BARE],
    ["numbers below", "1排|□|□|□\n2排|□|□|□\n.|1|2|3", BARE],
    ["numbers above numbered seats", ".|1|2|3\n1排|1|2|3\n2排|1|2|3", BARE],
    ["a corner", "排/座|1|2|3\n1|□|□|□\n2|□|□|□", BARE],
    ["another corner", "座号|1|2|3\n1排|○|○|○\n2排|○|○|○", BARE],
    ["numbers with a word", ".|1列|2列|3列\n1排|□|□|□\n2排|□|□|□", ["1-1", "1-2", "1-3", "2-1", "2-2", "2-3"]],
    ["rows counted beside numbered seats", "1|1|2|3\n2|1|2|3", BARE],
    ["rows with Chinese numerals, apart", "一|.|1|2|3\n二|.|1|2|3", ["一-1", "一-2", "一-3", "二-1", "二-2", "二-3"]],
    ["letters above the seats", ".|A|B|C\n1排|□|□|□\n2排|□|□|□", ["1-A", "1-B", "1-C", "2-A", "2-B", "2-C"]],
    ["odd and even numbers above", ".|3|1|2\n1排|□|□|□\n2排|□|□|□", ["1-3", "1-1", "1-2", "2-3", "2-1", "2-2"]],
    ["a title and a remark", "人民会堂座位图\n1|2|3\n1|2|3\n说明：共6座", BARE],
    ["sums beside and below", ".|1|2|3|合计\n1排|□|□|□|3\n2排|□|□|□|3\n合计|2|2|2|6", BARE],
    ["a sum in words", "1|2|3|共3座\n1|2|3|3个座位", BARE],
    ["seats that name their row", "1排1座|1排2座|1排3座\n2排1座|2排2座|2排3座", BARE],
    ["seats that name their row in figures", "1-1|1-2|1-3\n2-1|2-2|2-3", BARE],
    [
      "a row label with its number of seats",
      "1排(3座)|○|○|○\n2排(3座)|○|○|○",
      ["1-3", "1-1", "1-2", "2-3", "2-1", "2-2"],
    ],
    ["numbers above, and rows counted beside numbered seats", ".|1|2|3\n1|1|2|3\n2|1|2|3", BARE],
    [
      "odd and even numbers between row labels",
      "排|3|1|.|2|4|排\n1|3|1|.|2|4|1\n2|3|1|.|2|4|2",
      ["1-3", "1-1", "1-2", "1-4", "2-3", "2-1", "2-2", "2-4"],
    ],
    [
      "a column that counts the seats",
      "1排|○|○|○|○|4\n2排|○|○|○|○|4",
      ["1-3", "1-1", "1-2", "1-4", "2-3", "2-1", "2-2", "2-4"],
    ],
    ["a column that counts numbered seats", "1排|1|2|3|3座\n2排|1|2|3|3座", BARE],
    ["a remark beside the seats", "1排|1|2|3|.|备注：领导席\n2排|1|2|3", BARE],
    ["第1排座位", "第1排座位|1|2|3\n第2排座位|1|2|3", BARE],
    ["English rows", "Row 1|1|2|3\nRow 2|1|2|3", BARE],
    ["letters on both sides", "A|1|2|3|A\nB|1|2|3|B", ["A-1", "A-2", "A-3", "B-1", "B-2", "B-3"]],
    ["seat numbers with a word above", ".|1座|2座|3座\n1排|□|□|□\n2排|□|□|□", BARE],
    ["a legend", "1|2|3\n1|2|3\n图例|○|座位|×|停用", BARE],
    ["another legend", "1|2|3\n1|2|3\n○表示代表|□表示列席", BARE],
    [
      "rows with one left out",
      "1|□|□|□\n2|□|□|□\n4|□|□|□",
      ["1-3", "1-1", "1-2", "2-3", "2-1", "2-2", "4-3", "4-1", "4-2"],
    ],
    ["names of regions", ".|左区|左区|右区\n1排|1|2|3\n2排|1|2|3", BARE],
  ])("%s", (_, text, expected) => {
    const { geometry, problems } = read(sheet(text))
    expect(problems).toEqual([])
    expect(names(geometry, "0").sort()).toEqual([...expected].sort())
  })

  test.each<[string, string, string[]]>([
    ["seats of a square without labels", "1|2|3\n12|.|4\n11|.|5", ["1-1", "1-2", "1-3", "2-12", "2-4", "3-11", "3-5"]],
    ["seats counted on through the rows", "1|2|3\n4|5|6", ["1-1", "1-2", "1-3", "2-4", "2-5", "2-6"]],
    [
      "the number of the row in every seat",
      "1|1|1\n2|2|2\n3|3|3",
      ["1-3", "1-1", "1-2", "2-3", "2-1", "2-2", "3-3", "3-1", "3-2"],
    ],
    ["numbers of delegations", "1|1|2|2\n1|1|2|2", ["1-3", "1-1", "1-2", "1-4", "2-3", "2-1", "2-2", "2-4"]],
    ["names of people", "张三|李四|王五\n赵六|钱七|孙八", ["1-1", "1-2", "1-3", "2-1", "2-2", "2-3"]],
  ])("%s stay seats", (_, text, expected) => {
    expect(names(read(sheet(text)).geometry, "0").sort()).toEqual([...expected].sort())
  })

  test.each([
    ["left", ".|1排|2排\n.|□|□\n主席台|□|□\n.|□|□", ["1-3", "1-1", "1-2", "2-3", "2-1", "2-2"]],
    [
      "left, along all rows",
      "主席台|1|1|1\n主席台|2|2|2\n主席台|3|3|3",
      ["1-3", "1-2", "1-1", "2-3", "2-2", "2-1", "3-3", "3-2", "3-1"],
    ],
    ["right", "2排|1排|.\n□|□|.\n□|□|主席台\n□|□|.", ["1-3", "1-1", "1-2", "2-3", "2-1", "2-2"]],
  ])("the stage at the %s: the drawing is turned towards it", (_, text, expected) => {
    const { geometry, description } = read(sheet(text))
    expect([names(geometry, "0"), description.stage?.rows]).toEqual([expected, []])
  })

  test("a list of people or meetings is refused, not read as a hall", () => {
    const list = sheet("序号|姓名|代表团\n1|张三|一团\n2|李四|二团")
    expect(readSketch([list], "x")).toEqual({ ok: false, refusal: { code: "sketch_is_a_list" } })
  })

  test.each([
    ["of seats", "区域|排号|座号|状态\n一楼|1|1|可用\n一楼|1|2|可用\n一楼|2|1|可用"],
    ["of how many seats each row has", "排|左区|中区|右区\n1|4|10|4\n2|5|12|5"],
  ])("a list %s is refused, too", (_, text) => {
    expect(readSketch([sheet(text)], "x")).toEqual({ ok: false, refusal: { code: "sketch_is_a_list" } })
  })

  test("排号 above the row labels at both ends is no list", () => {
    const { geometry } = read(sheet("排号|1|2|3|排号\n1排|□|□|□|1排\n2排|□|□|□|2排"))
    expect(names(geometry, "0")).toHaveLength(6)
  })

  test("the stage at the bottom, rows counted from it, labels at the left", () => {
    const { geometry, description } = read(sheet("3排|.|1|2\n2排|.|1|2\n1排|.|1|2\n.\n.|.|主席台"))
    expect(names(geometry, "0")).toEqual(["1-2", "1-1", "2-2", "2-1", "3-2", "3-1"])
    expect([description.stage?.name, description.stage?.rows]).toEqual(["主席台", []])
  })

  test("rows right below the stage are in the hall, even before a cross aisle", () => {
    const { geometry } = read(sheet(".|主席台\n.|1|2\n1排|□|□\n2排|□|□\n.\n3排|□|□"))
    expect(names(geometry, "stage")).toEqual([])
    expect(names(geometry, "0")).toEqual(["1-1", "1-2", "2-1", "2-2", "3-1", "3-2"])
  })
})

test("floors are sections; a hidden sheet is not looked at, a second one is named", () => {
  const { description, notes, problems } = read(
    { ...sheet("1|2|3"), hidden: true },
    sheet("一楼\n1|2\n1|2\n.\n二楼\n1|2|3", "平面"),
    sheet("备注", "说明"),
  )
  expect(problems).toEqual([])
  expect(description.sections.map((section) => `${section.name} ${section.rows.length}`)).toEqual(["一楼 2", "二楼 1"])
  expect(notes.otherSheets).toEqual(["说明"])
})

describe("sheets nobody meant well", () => {
  test("formulas are never computed: seats without a number, and named", () => {
    const bad: Table = { sheet: "x", rows: [[{ formula: true, text: '=HYPERLINK("http://x")' }, 2, 3]] }
    const { notes, geometry } = read(bad)
    expect(notes.formulas).toEqual(["A1"])
    expect(geometry.seats.map((seat) => seat.label)).toEqual(["1", "2", "3"])
  })
  test.each<[string, Table[], unknown]>([
    ["nothing at all", [{ sheet: "x", rows: [] }], { code: "sketch_without_seats" }],
    ["only words", [sheet("主席台|.|东门")], { code: "sketch_without_seats" }],
    [
      "100,000 seats",
      [{ sheet: "x", rows: Array.from({ length: 1000 }, () => Array<Cell>(100).fill(1)) }],
      { code: "sketch_too_large", count: 100_000, limit: 20_000 },
    ],
    [
      "a row for every line of a long list",
      [{ sheet: "x", rows: Array.from({ length: 1000 }, () => ["张三"] as Cell[]) }],
      { code: "sketch_too_many_rows", count: 1000, limit: 300 },
    ],
  ])("%s", (_, tables, refusal) => {
    expect(readSketch(tables, "x")).toEqual({ ok: false, refusal })
  })
  test("long texts, odd signs and names of objects are seats like others", () => {
    const { geometry, problems } = read(sheet(`${"长".repeat(300)}|__proto__|constructor|<b>|1/2`))
    expect(problems).toEqual([])
    expect(geometry.seats).toHaveLength(5)
  })
})

describe("what is written about a drawing is no seat", () => {
  const STAGE = ".|.|主席台\n主席台1排|1|2|3\n."
  const ROWS = "1排|1|2|3|4\n2排|1|2|3|4"
  const plain = read(sheet(`${STAGE}\n${ROWS}`)).description

  test.each([
    ["a title", "大礼堂座位图"],
    ["the name of the session", "云溪县十九届二次会议"],
    ["a short title", "座位图"],
    ["the name of the hall", ".|.|大礼堂"],
    ["a title with a date", "大礼堂座位图|.|.|2027年3月1日"],
    ["two lines", "云溪县十九届二次会议\n大礼堂座位图"],
    ["a legend", "图例|□|空位"],
  ])("%s right above the rostrum", (_, head) => {
    const { description, notes } = read(sheet(`${head}\n${STAGE}\n${ROWS}`))
    expect([notes.seats, description]).toEqual([11, plain])
  })

  test("a sheet of remarks before the drawing", () => {
    expect(read(sheet("请勿改动\n办公室", "说明"), sheet(`${STAGE}\n${ROWS}`)).description).toEqual(plain)
  })

  test("a title does not put the rostrum at the side", () => {
    const { geometry } = read(sheet(`.|云溪县十九届二次会议\n主席台\n.\n${ROWS}`))
    expect(names(geometry, "0")).toEqual(["1-1", "1-2", "1-3", "1-4", "2-1", "2-2", "2-3", "2-4"])
  })

  test("a legend of a sheet with the rostrum at the bottom", () => {
    expect(read(sheet("图例|□|空位\n.\n2排|1|2|3\n1排|1|2|3\n.\n.|.|主席台")).notes.seats).toBe(6)
  })

  test("somebody's name alone on the rostrum is a seat", () => {
    expect(read(sheet(`.|.|主席台\n.|.|欧阳晓燕\n.\n${ROWS}`)).notes.seats).toBe(9)
  })
})

test("numbers of seats may be written with a decimal point", () => {
  expect(names(read(sheet("1排|1.0|2.0|3.0")).geometry, "0")).toEqual(["1-1", "1-2", "1-3"])
})
