import { readFileSync } from "node:fs"
import fc from "fast-check"
import { describe, expect, it } from "vitest"
import { toFloorPlan } from "@/lib/core/venues/rules/floor-plan/convert"
import { applyFloorEdit } from "@/lib/core/venues/rules/floor-plan/edit"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { placeNames } from "@/lib/core/venues/rules/floor-plan/name-places"
import { floorObjects } from "@/lib/core/venues/rules/floor-plan/objects"
import { findOverlaps } from "@/lib/core/venues/rules/floor-plan/overlaps"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { validateHall } from "@/lib/core/venues/rules/hall-check"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import { nearestDoor, seatName } from "@/lib/core/venues/rules/seat-name"
import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import { usualHall } from "@/lib/core/venues/rules/usual-hall"
import { hallDescription } from "@/lib/core/venues/schema"
import { ADDABLE } from "@/lib/core/venues/schema/floor-plan"
import { frozenDescriptionV2 } from "@/lib/core/venues/schema/frozen"

const sample = (name) =>
  hallDescription.parse(JSON.parse(readFileSync(`prisma/sample/county-session/${name}.json`, "utf8")))
const tables = (count, chairs = 8) => layOutTables("Hall", new Array(count).fill({ chairs }))
const edited = (description, ...edits) =>
  edits.reduce((now, edit) => {
    const outcome = applyFloorEdit(now, edit)
    if (!outcome.ok) throw new Error(outcome.refusal.code)
    return outcome.value
  }, description)
const refusalOf = (description, edit) => applyFloorEdit(description, edit).refusal?.code
const objectOf = (description, id) => floorObjects(description).find((object) => object.id === id)
const seatsOf = (description) => hallGeometry(description).seats
const add = (key, what, name = "") => ({ op: "add", key, what, name })

describe("a stored hall as a floor plan", () => {
  const halls = {
    congress: sample("hall"),
    banquet: sample("banquet-hall"),
    ...Object.fromEntries(
      ["Theatre", "Classroom", "Hollow square", "U-shape", "Boardroom", "Banquet"].map((layout) => [
        layout,
        usualHall("Room", "Floor", { layout, capacity: 36 }),
      ]),
    ),
    "tables before an empty stage": { ...sample("banquet-hall"), stage: { name: "Stage", rows: [] } },
    "tables numbered from the centre": hallDescription.parse({
      name: "Room",
      sections: [
        {
          name: "Floor",
          layout: { kind: "round", columns: 2 },
          rowNumbering: { style: "letters" },
          rows: [
            { label: "x", blocks: [6] },
            { label: "y", blocks: [5], extra: [{ key: "a", end: "right" }] },
          ],
          numbering: { scheme: "center-out" },
          blocked: ["A-1"],
          accessible: ["B-2"],
          doors: ["West door@A"],
        },
      ],
    }),
  }
  it.each(Object.entries(halls))("%s keeps the id, name, marks and door of every seat", (_, hall) => {
    const facts = (description) => {
      const geometry = hallGeometry(description)
      return geometry.seats.map((seat) => [
        seat.id,
        seatName(seat),
        seat.blocked,
        seat.accessible,
        nearestDoor(seat, geometry)?.name,
      ])
    }
    expect(facts(toFloorPlan(hall))).toEqual(facts(hall))
    expect(validateHall(hallDescription.parse(toFloorPlan(hall)))).toEqual([])
    if (isRoundHall(hallGeometry(hall))) return
    for (const [at, { x, y }] of seatsOf(toFloorPlan(hall)).entries())
      expect(Math.hypot(x - seatsOf(hall)[at].x, y - seatsOf(hall)[at].y)).toBeLessThan(1e-6)
  })
})

describe("editing", () => {
  it("changes no seat but those of the edited object, and every result can be stored and published", () => {
    const reached = new Set()
    const step = fc.record({
      op: fc.nat(13),
      pick: fc.nat(),
      a: fc.integer({ min: 1, max: 60 }),
      b: fc.integer({ min: 1, max: 40 }),
    })
    const check = (start, steps) => {
      let now = toFloorPlan(start)
      for (const [turn, { op, pick, a, b }] of steps.entries()) {
        const objects = floorObjects(now)
        const id = objects[pick % objects.length]?.id ?? "none"
        const seatId = seatsOf(now)[pick % seatsOf(now).length]?.id ?? "none"
        const edit = [
          add(`k${turn}`, ADDABLE[pick % ADDABLE.length], "New"),
          { op: "copy", id, key: `k${turn}` },
          { op: "remove", id },
          { op: "move", id, x: a, y: b },
          { op: "rotate", id, angle: a * 6 },
          { op: "place", id, x: b, y: a, angle: b, width: a, height: b },
          { op: "rename", id, name: `Name ${a}` },
          { op: "number", id, label: String(b % 6) },
          { op: "renumber" },
          { op: "shape", id, shape: ADDABLE[a % 3] },
          { op: "addChair", id },
          { op: "removeChair", seatId },
          { op: "rows", id, rows: 1 + (a % 6), seats: 1 + (b % 9) },
          { op: "room", width: a, height: b },
        ][op]
        const outcome = applyFloorEdit(now, edit)
        if (!outcome.ok) continue
        reached.add(edit.op)
        const after = new Set(seatsOf(outcome.value).map((seat) => seat.id))
        const gone = seatsOf(now).filter((seat) => !after.has(seat.id))
        const own = (seat) => seat.table === id || `block:${seat.id.split("/")[0]}` === id
        const mayGo = (seat) =>
          edit.op === "removeChair" ? seat.id === seatId : ["remove", "rows"].includes(edit.op) && own(seat)
        expect(gone.filter((seat) => !mayGo(seat))).toEqual([])
        expect(after.size).toBe(seatsOf(outcome.value).length)
        expect(frozenDescriptionV2.parse(outcome.value)).toEqual(hallDescription.parse(outcome.value))
        now = outcome.value
      }
    }
    const starts = fc.constantFrom(
      tables(4),
      sample("banquet-hall"),
      usualHall("Room", "Floor", { layout: "Theatre", capacity: 30 }),
    )
    fc.assert(fc.property(starts, fc.array(step, { minLength: 8, maxLength: 16 }), check), { seed: 86, numRuns: 40 })
    expect(reached.size).toBe(14)
  })

  it("puts every new object where it is in nobody's way, and enlarges a full room", () => {
    const before = tables(6)
    const after = edited(before, ...ADDABLE.map((what) => add(what.slice(0, 8), what, "New")))
    expect([...findOverlaps(floorObjects(after))]).toEqual([])
    expect(after.floorPlan.height).toBeGreaterThan(before.floorPlan.height)
  })

  it("moves a table that grows through a wall, and leaves the room as it is", () => {
    const plan = edited(tables(4, 12), { op: "shape", id: "0/1", shape: "oneSided" })
    expect(plan.floorPlan.width).toBe(tables(4, 12).floorPlan.width)
    expect(seatsOf(plan).every(({ x }) => x < plan.floorPlan.width)).toBe(true)
  })

  it("snaps to the grid, keeps objects in the room and puts a door into the nearest wall", () => {
    const plan = edited(
      tables(4),
      { op: "move", id: "0/0", x: 10.3, y: 7.1 },
      { op: "move", id: "0/1", x: -50, y: -50 },
      add("d", "door", "Kitchen"),
      { op: "move", id: "item:d", x: 1, y: 8.2 },
    )
    expect(objectOf(plan, "0/0")).toMatchObject({ x: 10.5, y: 7 })
    expect(seatsOf(plan).every(({ x, y }) => x > 0 && y > 0)).toBe(true)
    expect(hallGeometry(plan).doors).toEqual([{ name: "Kitchen", x: 0, y: 8, side: "left", area: "" }])
  })

  it.each([
    ["another table", [], { x: 21, y: 4.5 }, ["0/0", "0/1"]],
    [
      "a dance floor",
      [
        add("a", "area"),
        { op: "move", id: "item:a", x: 12, y: 12 },
        { op: "remove", id: "0/2" },
        { op: "remove", id: "0/3" },
      ],
      { x: 12, y: 12 },
      ["0/0", "item:a"],
    ],
    [
      "a stage, on which it may stand",
      [add("a", "stage"), { op: "move", id: "item:a", x: 6, y: 4 }],
      { x: 6, y: 4 },
      [],
    ],
  ])("marks a table that is moved onto %s", (_, edits, to, marked) => {
    const plan = edited(tables(4), ...edits, { op: "move", id: "0/0", ...to })
    expect([...findOverlaps(floorObjects(plan))].sort()).toEqual(marked)
  })

  it("a name is one table's alone, a taken number is swapped, and renumbering goes from the front left", () => {
    const labels = (plan) => hallGeometry(plan).tables.map(({ label, name }) => `${label}${name ?? ""}`)
    const named = edited(
      tables(3),
      { op: "rename", id: "0/1", name: "Emerald Tech" },
      { op: "number", id: "0/2", label: "1" },
    )
    expect(labels(named)).toEqual(["3", "2Emerald Tech", "1"])
    expect(labels(edited(named, { op: "renumber" }))).toEqual(["1", "2Emerald Tech", "3"])
  })

  it("a new chair gets the next number, and the limits are refused", () => {
    const grown = edited(tables(1, 3), { op: "removeChair", seatId: "0/0/1" }, { op: "addChair", id: "0/0" })
    expect(seatsOf(grown).map(({ id, label }) => `${id} ${label}`)).toEqual(["0/0/0 1", "0/0/2 2", "0/0/3 3"])
    expect(refusalOf(tables(1, 30), { op: "addChair", id: "0/0" })).toBe("floor_limit")
    expect(refusalOf(tables(1, 1), { op: "removeChair", seatId: "0/0/0" })).toBe("last_chair")
    expect(refusalOf(tables(1), { op: "remove", id: "0/9" })).toBe("no_such_object")
    expect(refusalOf(tables(1), add("0", "round"))).toBe("name_taken")
  })
})

it.each([
  ["round", [[5, true]]],
  [
    "long",
    [
      [3, false],
      [2, false],
    ],
  ],
  ["oneSided", [[5, false]]],
])("the neighbours at a turned %s table", (shape, runs) => {
  const plan = edited(tables(1, 5), { op: "shape", id: "0/0", shape }, { op: "rotate", id: "0/0", angle: 45 })
  expect(seatRuns(hallGeometry(plan)).map(({ seats, isRing }) => [seats.length, isRing])).toEqual(runs)
})

describe("names beside the chairs", () => {
  const NAMES = [
    "Rosalind Pemberton-Hughes",
    "Ava Osei",
    "Guest of Kate Healy",
    "Deirdre Ó Murchú",
    "Leo Brennan",
    "Gráinne Fitzgerald",
    "Tom Reyes",
  ]
  const place = (plan, pixels) => {
    const geometry = hallGeometry(plan)
    const unit = Math.min(900 / geometry.width, 700 / geometry.height)
    const names = new Map(geometry.seats.map(({ id }, at) => [id, NAMES[at % NAMES.length]]))
    return {
      names,
      places: placeNames(
        geometry,
        names,
        { widthOf: (text) => (text.length * 0.52 * pixels) / unit, lineHeight: (1.15 * pixels) / unit },
        1,
      ),
    }
  }
  it.each([
    ["8 tables of 10", tables(8, 10)],
    ["10 tables of 8", tables(10, 8)],
    ["a stored hall of 80", toFloorPlan(usualHall("Room", "Floor", { layout: "Banquet", capacity: 80 }))],
    [
      "long tables",
      edited(tables(4, 8), { op: "shape", id: "0/2", shape: "long" }, { op: "shape", id: "0/3", shape: "oneSided" }),
    ],
  ])("are whole at 11 pixels for %s, and none touches another", (_, plan) => {
    const { names, places } = place(plan, 11)
    expect([...places].map(([id, { lines }]) => [id, lines.join(" ").replace("- ", "-")]).sort()).toEqual(
      [...names].sort(),
    )
    const boxes = [...places.values()]
    const meet = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
    expect(boxes.filter((a) => boxes.some((b) => meet(a, b)))).toEqual([])
  })
  it("are left out, not shortened, where they do not fit", () => {
    expect(place(tables(100, 10), 11).places.size).toBe(0)
  })
})
