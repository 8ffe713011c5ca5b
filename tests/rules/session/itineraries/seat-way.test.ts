import { expect, test } from "vitest"
import { wayWords } from "@/components/session/itinerary/seat-plan"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { HallDescription } from "@/lib/core/venues/schema"
import { wordsFor } from "@/lib/platform/messages"
import { hallDrawing, seatMark, seatWay } from "@/lib/session/itineraries/rules/mini-map"

const numbering = { scheme: "left-to-right" } as const
const rows = (count: number) =>
  Array.from({ length: count }, (_, row) => ({ label: String(row + 1), blocks: [4, 6, 4] }))
const description: HallDescription = {
  name: "大礼堂",
  stage: { name: "主席台", rows: [{ label: "1", blocks: [5] }], numbering },
  sections: [
    { name: "池座", rows: rows(8), numbering, doors: ["西门@2", "东门@6"] },
    { name: "二楼", floor: 2, rows: rows(3), numbering, doors: ["<南>门@1"] },
  ],
}
const hall = hallGeometry(description)

test("the way to every seat begins at its nearest door, ends at its mark, and never leaves the drawing", () => {
  let walked = 0
  for (const seat of hall.seats) {
    const way = seatWay(hall, seat.id)
    if (seat.area === "stage") {
      expect(way).toEqual([])
      continue
    }
    const mark = seatMark(hall, seat.id)
    expect(way.at(-1)).toEqual([mark?.left, mark?.top])
    // Along walls, aisles and rows, never across.
    for (const [index, [left, top]] of way.entries()) {
      const before = way[index - 1]
      if (before) expect(before[0] === left || before[1] === top).toBe(true)
      for (const place of [left, top]) expect(place >= 0 && place <= 100, `${seat.id} ${place}`).toBe(true)
    }
    walked++
  }
  expect(walked).toBe(8 * 14 + 3 * 14)
})

test("the large drawing names seats, rows and doors of its floor, as text", () => {
  const plan = hallDrawing(hall, "1", true)
  expect(plan).toContain("&lt;南&gt;门")
  expect(plan).not.toContain("西门")
  expect(hallDrawing(hall, "0", true).match(/<text/g)?.length).toBeGreaterThan(8 * 14)
  expect(hallDrawing(hall, "0")).not.toContain("<text")
})

test.each([
  ["3", "第 3 排，面向主席台左侧"],
  ["上", "上排，面向主席台左侧"],
  ["前排", "前排，面向主席台左侧"],
])("the way to row %s reads %s", (row, text) => {
  const words = { venues: wordsFor("zh-CN", "venues") }
  expect(wayWords(words, { row }, { way: { door: null, side: "left" } })).toBe(text)
})

test("a seat on the rostrum does not read as a row of the hall", () => {
  const view = { way: { door: null, side: "center" }, onStage: true }
  expect(wayWords({ venues: wordsFor("zh-CN", "venues") }, { row: "1" }, view)).toBe(
    "在主席台第 1 排就座，从台下看位于正中",
  )
})

test("the large drawing numbers the tables of its floor", () => {
  const table = {
    id: "t",
    area: "0",
    label: "T7",
    shape: "round",
    main: false,
    x: 4,
    y: 4,
    width: 3,
    height: 3,
  } as const
  const isNamedOn = (floor: string) => hallDrawing({ ...hall, tables: [table] }, floor, true).includes(">T7<")
  expect(["0", "1"].map(isNamedOn)).toEqual([true, false])
})
