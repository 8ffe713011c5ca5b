import { readFileSync } from "node:fs"
import { NextIntlClientProvider } from "next-intl"
import { createElement } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { expect, test } from "vitest"
import { SeatMap } from "@/components/seating/seat-map/seat-map"
import { withStableIds } from "@/lib/core/venues/rules/edit/parts"
import { withAisle, withGroup, withoutAisle, withoutSeats } from "@/lib/core/venues/rules/edit/rows"
import { writePretix } from "@/lib/core/venues/rules/exchange/write-pretix"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { parseHall, validateHall } from "@/lib/core/venues/rules/hall-check"
import { outlinePath } from "@/lib/core/venues/rules/outline"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import { usualHall } from "@/lib/core/venues/rules/usual-hall"
import { hallDescription } from "@/lib/core/venues/schema"
import { frozenDescriptionV2 } from "@/lib/core/venues/schema/frozen"
import { hallDrawing, seatMark, seatWay } from "@/lib/session/itineraries/rules/mini-map"
import venues from "@/messages/en/core/venues.json"

/** The example of the reference page. */
const [, example] = /### Floor plans[^`]*`floorPlan`[^`]*```json([^`]*)```/.exec(
  readFileSync("docs/reference/seating-files.md", "utf8"),
)
const floorPlan = parseHall(example).value
const geometry = hallGeometry(floorPlan)
const banquet = withStableIds(usualHall("Hall", "Floor", { layout: "banquet", capacity: 40 }))
const drawn = (props) =>
  renderToStaticMarkup(
    createElement(
      NextIntlClientProvider,
      { locale: "en", timeZone: "UTC", messages: { venues } },
      createElement(SeatMap, { title: "", ...props }),
    ),
  )

test("a door given by its wall stands where the written one does, whatever its name, and is published so", () => {
  const rows = usualHall("Hall", "Floor", { layout: "theatre", capacity: 100 })
  const withDoors = (doors) => hallDescription.parse({ ...rows, sections: [{ ...rows.sections[0], doors }] })
  const places = (hall) => hallGeometry(hall).doors.map(({ name: _, ...place }) => place)
  const byWall = withDoors([
    { name: "West Street door", side: "right", row: "6" },
    { name: "Foyer", side: "back" },
  ])
  expect(places(byWall)).toEqual(places(withDoors(["东门@6", "南门"])))
  expect(frozenDescriptionV2.parse(byWall)).toEqual(byWall)
  expect(drawn({ geometry: hallGeometry(byWall) })).toContain(">West Street door<")
  expect(validateHall(withDoors([{ name: "Foyer", side: "left", row: "99" }]))).toMatchObject([
    { code: "door_unknown_row", row: "99", what: "Foyer" },
  ])
})

test.each([
  ["Emerald Tech", 3, ["1", "Emerald Tech", "3", "4"]],
  ["Emerald Tech", 5, ["1", "Emerald Tech", "3", "4", "5", "6"]],
  ["A", 3, ["1", "A", "B", "C"]],
])("calling table 2 %s in a group of %i gives %j", (first, count, labels) => {
  let keys = 0
  const { rows } = withGroup(banquet.sections[0], 1, { first, count, blocks: [10] }, () => `k${keys++}`)
  expect(rows.map(({ label }) => label)).toEqual(labels)
})

test("an aisle comes and goes without changing the number of seats", () => {
  expect([withAisle([6, 13]), withoutAisle([6, 7, 6])]).toEqual([
    [6, 7, 6],
    [6, 13],
  ])
})

test("round tables before a stage without seats are a valid banquet", () => {
  const stage = { name: "Stage", rows: [{ label: "1", blocks: [5] }], marks: { "0/0": { blocked: true } } }
  const hall = { ...banquet, stage: withoutSeats(stage) }
  expect(validateHall(hall)).toEqual([])
  expect([hall, { ...hall, stage }].map((one) => isRoundHall(hallGeometry(one)))).toEqual([true, false])
})

test("a turned table is outlined where it stands, on screens and in pretix", () => {
  expect(outlinePath(geometry.tables[1], { x: 10, y: 1 })).toBe("M209 7L209 13L191 13L191 7z")
  const plan = writePretix(floorPlan)
  const { areas } = plan.zones[0]
  expect(areas.map(({ text }) => text.text)).toEqual(["Stage", "Main door", "1 Emerald Tech", "2"])
  expect(areas[3]).toMatchObject({ rotation: 90, position: { x: 627, y: 210 }, rectangle: { width: 180, height: 54 } })
  expect(parseHall(JSON.stringify(plan)).value).toEqual(floorPlan)
})

test("the office and the phone name the tables, zones and doors of a floor plan, also of one without seats", () => {
  const empty = hallGeometry({ ...floorPlan, sections: [] })
  for (const draw of [(hall) => drawn({ geometry: hall }), (hall) => hallDrawing(hall, "0", true)]) {
    for (const name of ["Emerald Tech", "Stage", "Main door"]) expect(draw(geometry)).toContain(`>${name}<`)
    expect(draw(empty)).toContain(">Stage<")
    expect(draw(empty)).not.toMatch(/NaN|Infinity/)
  }
})

test("the phone shows all sections of a floor plan in one drawing, and the way from its door", () => {
  const block = {
    name: "Press",
    rows: [{ label: "1", blocks: [1] }],
    numbering: { scheme: "left-to-right" },
    at: { x: 7, y: 9 },
  }
  const hall = hallGeometry({ ...floorPlan, sections: [...floorPlan.sections, block] })
  expect(seatMark(hall, "1/0/0")).toMatchObject({ floor: "0", left: 25, top: 50, stage: null })
  expect(seatWay(hall, "1/0/0")).toEqual([
    [50, 100],
    [25, 50],
  ])
  expect(hallDrawing(hall, "0").match(/h4\.8v/g)).toHaveLength(19)
})

test("a name on a hatched seat has a plain colour behind it", () => {
  const fillsUnder = (groupIndex) => {
    const markup = drawn({ geometry, seats: { "0/0/0": { text: "王伟", groupIndex } } })
    const seat = markup.slice(markup.indexOf('data-seat="0/0/0"')).split("<text")[0]
    return [...seat.matchAll(/fill="(url|#)/g)].map(([, kind]) => kind)
  }
  expect([fillsUnder(0), fillsUnder(1)]).toEqual([["#"], ["url", "#"]])
})
