import { expect, it } from "vitest"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { previewQuickChart, printQuickChart } from "@/lib/workflows/small-meetings/queries/quick-chart"
import { seatInTypedOrder } from "@/lib/workflows/small-meetings/rules/quick-chart"
import { QUICK_LAYOUTS, quickChartInput } from "@/lib/workflows/small-meetings/schema/quick-chart"
import { textOf } from "@/tests/support/pdf-text"

const clerk = { kind: "user", id: "clerk", name: "Clerk", role: "CLERK" }
const people = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ name: `Guest ${900 - index}`, unit: "", post: "" }))
const GIVEN = ["Tom", "Nina", "Margaret", "Oliver", "Kate", "Gareth", "Hannah", "Leo", "Sophie", "Ben"]
const NAMES = ["Baker", "Wilson", "Hughes", "Okafor", "Cox", "Thompson", "Patel", "Murphy"].flatMap((surname) =>
  GIVEN.map((given) => `${given} ${surname}`),
)

/** The seats in the order of the list. */
function seatsFor(layout: string, hosts: number, visitors = 0, onRostrum?: number) {
  const { hall, assignments } = seatInTypedOrder(
    quickChartInput.parse({ layout, onRostrum }),
    people(hosts),
    people(visitors),
    "Room",
  )
  const { seats } = hallGeometry(hall)
  return assignments.map(({ seatId }) => seats.find(({ id }) => id === seatId))
}

it.each(QUICK_LAYOUTS)("gives everybody a seat of their own: %s", (layout) => {
  for (const count of [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 15, 41, 200])
    expect(new Set(seatsFor(layout, count).map(({ id }) => id)).size).toBe(count)
})

it.each(["theatre", "classroom", "round"])("fills rows and tables in the typed order: %s", (layout) => {
  const rows = seatsFor(layout, 37).map(({ rowIndex }) => rowIndex)
  expect(rows).toEqual(rows.toSorted((a, b) => a - b))
})

it.each([2, 5, 9])("puts only the first %i at the top table", (count) => {
  expect(seatsFor("topTable", count + 2, 0, count).map(({ area }) => area)).toEqual([
    ...Array(count).fill("stage"),
    "0",
    "0",
  ])
})

it.each([
  [4, 4],
  [7, 2],
  [1, 6],
])("seats %i hosts opposite %i visitors, the first of each face to face", (hosts, visitors) => {
  const seats = seatsFor("facing", hosts, visitors)
  expect(seats.map(({ rowIndex }) => rowIndex)).toEqual([...Array(hosts).fill(0), ...Array(visitors).fill(1)])
  expect(seats[0].x).toBeCloseTo(seats[hosts].x)
})

it("names what it leaves out or seats twice", async () => {
  const names = "王强 县财政局 局长\n丁一\n全体人员\n李梅（请假）\n丁一"
  const { value } = await previewQuickChart(clerk, quickChartInput.parse({ names }), "zh-CN")
  expect(value).toMatchObject({
    seating: { roster: [{ name: "王强", unit: "县财政局", post: "局长" }, { name: "丁一" }, { name: "丁一" }] },
    unread: ["全体人员"],
    away: ["李梅"],
    repeated: ["丁一"],
  })
})

it.each([
  ["CLERK", "丁一\n".repeat(201), "meeting_too_large"],
  ["CLERK", "", "bad_input"],
  ["DOOR", "丁一", "not_allowed"],
])("refuses too many names, none, and door staff: %#", async (role, names, code) => {
  const printed = await printQuickChart({ ...clerk, role }, quickChartInput.parse({ names }), new Date(), "en")
  expect(printed.refusal.code).toBe(code)
})

it("prints a dinner for 80 as a legible floor plan with whole names, and cards", async () => {
  const names = ["Alexandra Featherstonehaugh-Montgomery", "Priya Ramanathan", ...NAMES.slice(2)].join("\n")
  const { value } = await printQuickChart(clerk, quickChartInput.parse({ names, layout: "round" }), new Date(), "en")
  const pages = await textOf(Buffer.from(value.base64, "base64"))
  expect(pages).toHaveLength(81)
  const words = pages[0].boxes.filter(({ text }) => /[a-z]/i.test(text))
  expect(words.length).toBeGreaterThan(80)
  expect(words.filter(({ size }) => size < 6.49)).toEqual([])
  expect(words.map(({ text }) => text).join("")).toContain("Featherstonehaugh-Montgomery")
})
