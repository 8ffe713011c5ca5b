import fc from "fast-check"
import { expect, it } from "vitest"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { afterMoves } from "@/lib/seating/rules/moves"
import { placeParty } from "@/lib/seating/rules/place-party"

// A table is a text with a letter for each guest and a dot for each empty chair. "A" and "a" are a couple, and "L" is locked.
function planOf(tables, waiting = "") {
  const geometry = hallGeometry(
    layOutTables(
      "Hall",
      tables.map((table) => ({ chairs: table.length })),
    ),
  )
  const seats = [...tables.join("")].flatMap((id, at) =>
    id === "." ? [] : [{ participationId: id, seatId: geometry.seats[at].id, locked: id === "L", reason: null }],
  )
  const people = [...seats.map((seat) => seat.participationId), ...waiting]
  const partyOf = (id) => [id, ...people.filter((other) => other !== id && other.toLowerCase() === id.toLowerCase())]
  return { geometry, seats, partyOf, nameOf: (id) => id }
}
function tablesAfter({ geometry, seats }, moves) {
  const at = new Map(afterMoves(seats, moves).map((seat) => [seat.seatId, seat.participationId]))
  return geometry.tables.map(({ id }) =>
    geometry.seats
      .filter((seat) => seat.table === id)
      .map((seat) => at.get(seat.id) ?? ".")
      .join(""),
  )
}
const seat = (table, chair) => ({ seatId: `0/${table}/${chair}` })
const table = (number) => ({ tableId: `0/${number}` })

it.each([
  ["a couple moves as one", ["Aa..", "X..."], "Aa", seat(1, 2), ["....", "X.Aa"]],
  ["it takes the free neighbour", ["Aa..", "..XY"], "Aa", seat(1, 1), ["....", "aAXY"]],
  ["the ring closes", ["Aa..", ".XY."], "Aa", table(1), ["....", "aXYA"]],
  ["others move along to make room", ["Aa....", ".X.YZW"], "Aa", table(1), ["......", "AaXYZW"]],
  ["two couples change places", ["AaX.", "BbYZ"], "Aa", seat(1, 0), ["BbX.", "AaYZ"]],
  ["a couple turns round", ["Aa.."], "Aa", seat(0, 1), ["aA.."]],
  ["one alone changes places with one", ["Aa..", "Bb.."], "A", seat(1, 0), ["Ba..", "Ab.."]],
  ["newcomers unseat whoever has the seat", ["BbXY"], "Nn", seat(0, 0), ["NnXY"]],
  ["a full table", ["Aa..", "XYZ."], "Aa", table(1), "no_room_at_table"],
  ["a locked guest is not pushed", ["Aa..", ".L.X"], "Aa", table(1), ["....", "XLAa"]],
  ["a locked guest is not displaced", ["A...", "L..."], "A", seat(1, 0), "person_locked"],
])("%s", (_, before, who, target, after) => {
  const plan = planOf(before, before.join("").includes(who[0]) ? "" : who)
  const placed = placeParty(plan, [...who], target)
  expect(placed.ok ? tablesAfter(plan, placed.value) : placed.refusal.code).toEqual(after)
})

it("never splits a couple, loses a guest or gives a chair twice", () => {
  let moved = 0
  const pieces = fc.shuffledSubarray(["Aa", "Bb", "Cc", "Dd", "X", "Y", "Z", ".", ".", ".", ".", ".."], {
    minLength: 12,
  })
  const check = (order, lead, chair, atTable) => {
    const before = [order.slice(0, 4).join(""), order.slice(4, 8).join(""), order.slice(8).join("")]
    const plan = planOf(before)
    const { id, table: tableId } = plan.geometry.seats[chair]
    const placed = placeParty(plan, plan.partyOf(lead), atTable ? { tableId } : { seatId: id })
    if (!placed.ok) return
    moved++
    const after = tablesAfter(plan, placed.value)
    expect([...after.join("")].sort()).toEqual([...before.join("")].sort())
    for (const couple of ["Aa", "Bb", "Cc", "Dd"])
      expect(after.some((ring) => new RegExp(`${couple}|${couple[1]}${couple[0]}`).test(ring + ring))).toBe(true)
  }
  fc.assert(fc.property(pieces, fc.constantFrom(..."AbX"), fc.nat(16), fc.boolean(), check), { seed: 86, numRuns: 400 })
  expect(moved).toBeGreaterThan(200)
})
