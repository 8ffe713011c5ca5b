import { describe, expect, it, test } from "vitest"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { strays, whyUnseated } from "@/lib/seating/rules/beside"
import { hallRows, placeIndex } from "@/lib/seating/rules/placing"
import { planList } from "@/lib/seating/rules/plan-list"
import { changedSeats, type MadeStep, withSteps } from "@/lib/seating/rules/steps"
import { type SeatingPerson, type SeatingSeat, seatingSettings } from "@/lib/seating/schema"

const sits = (participationId: string, seatId: string): SeatingSeat => ({
  participationId,
  seatId,
  locked: false,
  reason: null,
})
const move = (participationId: string, from: string, to: string): MadeStep["step"] => ({
  kind: "move",
  moves: [{ participationId, from, to, reason: null }],
})

describe("the plan on screen", () => {
  const plan = { revision: 5, seats: [sits("a", "1"), sits("b", "2")] }
  const where = (made: readonly MadeStep[]) => withSteps(plan, made).map((one) => `${one.participationId}${one.seatId}`)

  test.each<[string, MadeStep[], string[]]>([
    ["a step on its way", [{ step: move("a", "1", "3"), revision: null }], ["b2", "a3"]],
    ["a step the page has not read yet", [{ step: move("a", "1", "3"), revision: 6 }], ["b2", "a3"]],
    ["not a step the page contains", [{ step: move("a", "1", "3"), revision: 5 }], ["a1", "b2"]],
    [
      "steps one after the other",
      [
        { step: move("a", "1", "3"), revision: 6 },
        { step: move("a", "3", "4"), revision: null },
      ],
      ["b2", "a4"],
    ],
  ])("has over it %s", (_, made, expected) => expect(where(made)).toEqual(expected))

  it("knows which seats somebody else changed", () => {
    expect(changedSeats(plan.seats, [sits("a", "1"), sits("b", "3"), sits("c", "4")]).sort()).toEqual(["2", "3", "4"])
    expect(changedSeats(plan.seats, plan.seats)).toEqual([])
  })
})

const rows = Array.from({ length: 3 }, (_, row) => ({ label: String(row + 1), blocks: [5] }))
const geometry = hallGeometry({
  name: "厅",
  stage: { name: "主席台", rows: [{ label: "1", blocks: [2] }] },
  sections: [{ name: "一楼", rows, numbering: { scheme: "center-out" } }],
})
const seatOf = new Map(geometry.seats.map((seat) => [seat.id, seat]))
const at = (...seats: [string, string][]) =>
  placeIndex(
    seatOf,
    hallRows(geometry),
    seats.map(([id, seatId]) => sits(id, seatId)),
  )
/** The first letter is the delegation. */
const groupOf = (id: string) => id[0]

test.each<[string, [string, string][], string, boolean]>([
  ["among others only", [["b1", "0/1/1"]], "0/1/2", true],
  [
    "beside one of theirs",
    [
      ["a2", "0/1/1"],
      ["b1", "0/1/3"],
    ],
    "0/1/2",
    false,
  ],
  [
    "in front of one of theirs",
    [
      ["a2", "0/2/2"],
      ["b1", "0/1/3"],
    ],
    "0/1/2",
    false,
  ],
  ["where nobody sits around", [["b1", "0/0/0"]], "0/2/4", false],
  ["on the stage", [["b1", "stage/0/1"]], "stage/0/0", false],
])("a person strays from their delegation: %s", (_, seats, to, expected) => {
  expect(strays(at(...seats), groupOf, "a1", to)).toBe(expected)
})

test.each<[string, string[], boolean, string | null]>([
  ["their seat in the shared hall stays empty", ["p"], true, "away"],
  ["the hall is full", [], true, "no_seat_left"],
  ["no reason the rules know", [], false, null],
])("why somebody has no seat: %s", (_, away, full, why) => {
  expect(whyUnseated({ away, settings: seatingSettings.parse({}) }, { id: "p", category: "DEPUTY" }, full)).toBe(why)
})

test("why somebody has no seat: their category has no zone", () => {
  const settings = seatingSettings.parse({ zones: ["DEPUTY"] })
  expect(whyUnseated({ away: [], settings }, { id: "p", category: "OBSERVER" }, false)).toBe("not_in_zones")
})

test("the list shows the tray first, then everybody in walking order, or one delegation", () => {
  const person = (id: string) => ({ id, groupId: id[0], category: "DEPUTY" }) as SeatingPerson
  const people = ["a1", "a2", "b1", "b2"].map(person)
  const { placeOf } = at(["a1", "0/0/4"], ["a2", "0/0/0"], ["b1", "stage/0/0"])
  const ids = (filter: string) => planList(people, placeOf, geometry, filter).map(({ id }) => id)
  expect(ids("")).toEqual(["b2", "b1", "a2", "a1"])
  expect(ids("a")).toEqual(["a2", "a1"])
  expect(ids("tray")).toEqual(["b2"])
})
