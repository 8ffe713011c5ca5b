import { describe, expect, test } from "vitest"
import type { Participant } from "@/lib/core/people/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { hallDescription } from "@/lib/core/venues/schema"
import { proposeChange } from "@/lib/seating/rules/change/propose"
import { checkSeating } from "@/lib/seating/rules/check"
import { judgeConstraints } from "@/lib/seating/rules/constraints/judge"
import { firstTables } from "@/lib/seating/rules/first-tables"
import { partiesOf } from "@/lib/seating/rules/parties"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import { seatOthers } from "@/lib/seating/rules/seat-rest"
import { tableKey } from "@/lib/seating/rules/tables/claims"
import type { SeatHallInput, SeatTaken } from "@/lib/seating/schema"
import { lateChange } from "@/lib/seating/schema/change"
import { constraint } from "@/lib/seating/schema/constraint"
import { tableSettings } from "@/lib/seating/schema/table"
import { person } from "@/tests/support/plain"
import { dinnerAt, plantedDinner, seededDice } from "@/tests/support/tables/planted"

const singles = (prefix: string, count: number, fields: Partial<Participant> = {}) =>
  Array.from({ length: count }, (_, at) => person(`${prefix}${at}`, fields))
const party = (host: string, size: number, fields: Partial<Participant> = {}) => [
  person(host, fields),
  ...singles(`${host}+`, size - 1, { guestOfId: host }),
]
const taken = (seats: Record<string, string>): SeatTaken[] =>
  Object.entries(seats).map(([participationId, seatId]) => ({ participationId, seatId }))
const codes = (input: SeatHallInput, seats: readonly SeatTaken[]) =>
  checkSeating({ ...input, seats, holds: [] }).map(({ code }) => code)
const at = (seats: readonly SeatTaken[], table: number) =>
  seats.flatMap(({ seatId, participationId }) => (seatId.startsWith(`0/${table}/`) ? participationId : [])).sort()
const planOf = (seats: readonly SeatTaken[]) => ({
  seats: seats.map((seat) => ({ ...seat, locked: false, reason: null })),
  ...{ holds: [], reserves: [], hallFrom: null, away: [] },
})
const numbering = { scheme: "left-to-right" }
const rowsOf = (...blocks: number[][]) => blocks.map((own, row) => ({ label: String(row + 1), blocks: own }))
const hallOf = (description: object) => hallGeometry(hallDescription.parse({ name: "Hall", ...description }))
const ROWS = { name: "Stalls", rows: rowsOf([4, 4], [4, 4], [4, 4]), numbering }
const ROUNDS = { name: "Floor", rows: rowsOf([6], [6]), layout: { kind: "round", columns: 2 }, numbering }

test.each([
  ["0/0/0", "0/0/1", { nextTo: true, together: true, apart: false }],
  ["0/0/7", "0/0/0", { nextTo: true, together: true, apart: false }],
  ["0/0/1", "0/0/6", { nextTo: false, together: true, apart: false }],
  ["0/0/1", "0/1/2", { nextTo: false, together: false, apart: true }],
])("seats %s and %s at tables of 8 keep %j", (a0, a1, expected) => {
  const rules = Object.keys(expected).map((kind) => constraint.parse({ id: kind, kind, people: ["a0", "a1"] }))
  const plan = { ...dinnerAt([8, 8], singles("a", 2)), seats: taken({ a0, a1 }), holds: [] }
  expect(Object.fromEntries(judgeConstraints(plan, rules).map(({ kind, holds }) => [kind, holds]))).toEqual(expected)
})

test("a planted solution without a spare chair is matched: everybody seated, no party split, no rule broken", () => {
  for (let seed = 1; seed <= 40; seed++) {
    const tables = 3 + (seed % 12)
    const { input, solution } = plantedDinner(seed, {
      tables,
      chairs: 8 + (seed % 3),
      parties: 3 * tables,
      rules: 2 * tables,
    })
    expect(codes(input, solution), `planted ${seed}`).toEqual([])
    expect(codes(input, seatHall(input).assignments), `seed ${seed}`).toEqual([])
  }
})

test("the order of the list does not change the seats", () => {
  const { input } = plantedDinner(7, { tables: 6, chairs: 8, parties: 15, rules: 10 })
  expect(seatHall({ ...input, participants: input.participants.toReversed() })).toEqual(seatHall(input))
})

test("a party that no table holds is seated all the same, and reported", () => {
  const input = dinnerAt([4, 4], party("a", 6))
  expect(codes(input, seatHall(input).assignments)).toEqual(["party_split"])
})

test("ranked guests sit at the top table beside their partners", () => {
  const input = dinnerAt(
    [{ chairs: 6, main: true }, 6],
    [...party("a", 2, { rank: 1 }), ...party("b", 2, { rank: 2 }), ...singles("s", 6)],
  )
  const { assignments } = seatHall(input)
  expect(at(assignments, 0)).toEqual(["a", "a+0", "b", "b+0"])
  expect(codes(input, assignments)).toEqual([])
})

test("a wheelchair user gets the accessible chair, with their partner beside them", () => {
  const input = dinnerAt([6, 6], [...singles("s", 10), ...party("w", 2, { wheelchair: true })])
  const seats = input.geometry.seats.map((seat) => ({ ...seat, accessible: seat.id === "0/1/3" }))
  const { assignments } = seatHall({ ...input, geometry: { ...input.geometry, seats } })
  expect(assignments.find(({ participationId }) => participationId === "w")?.seatId).toBe("0/1/3")
  expect(codes(input, assignments)).toEqual([])
})

test("colleagues share a table", () => {
  const people = singles("s", 18).map((guest, number) => ({ ...guest, listNumber: number, unit: `Firm ${number % 3}` }))
  const { assignments } = seatHall(dinnerAt([6, 6, 6], people))
  const firms = (table: number) => new Set(at(assignments, table).map((id) => Number(id.slice(1)) % 3)).size
  expect([0, 1, 2].map(firms)).toEqual([1, 1, 1])
})

test("in rows, parties and people who must be next to each other are", () => {
  const people = [...party("a", 3), ...singles("m", 12), person("z", { guestOfId: "a", unit: "Other" })]
  const constraints = [constraint.parse({ id: "n", kind: "nextTo", people: ["m0", "m9"] })]
  const input = dinnerAt([], people, { geometry: hallOf({ sections: [ROWS] }), constraints })
  const { assignments, verdicts } = seatHall(input)
  expect(codes(input, assignments)).toEqual([])
  expect(verdicts).toMatchObject([{ constraintId: "n", holds: true }])
})

describe("the table on the list", () => {
  test.each([
    ["4", ["Table 4", "table no. 4", "#4", "04", "T4", "4号桌", "第四桌", "４"]],
    ["12", ["十二号桌"]],
    ["top", ["Top table", "The Head Table", "主桌"]],
    ["tableau ltd", ["Tableau Ltd", " tableau  LTD table"]],
    ["", ["", "TBC", "-"]],
  ])("%j is written %j", (key, written) => expect(written.map(tableKey)).toEqual(written.map(() => key)))

  test("is obeyed by number and by name, and a party follows its member", () => {
    const people = [
      ...singles("s", 5),
      ...party("a", 2, { tableName: "3号桌" }),
      ...singles("k", 3, { tableName: "kestrel" }),
    ]
    const input = dinnerAt([{ chairs: 6, name: "Kestrel" }, 6, 2], people)
    const { assignments } = seatHall(input)
    expect([at(assignments, 0), at(assignments, 2)]).toEqual([
      ["k0", "k1", "k2"],
      ["a", "a+0"],
    ])
    expect(codes(input, assignments)).toEqual([])
  })

  test("that the hall lacks is one free table, which later runs keep", () => {
    const input = dinnerAt([6, 6, 6], [...singles("k", 3, { tableName: "Kestrel" }), ...singles("s", 9)])
    const current = taken({ k0: "0/2/0", k1: "0/2/1" })
    expect(at(seatHall(input).assignments, 0)).toEqual(["k0", "k1", "k2"])
    expect(at(seatHall({ ...input, current }).assignments, 2)).toEqual(["k0", "k1", "k2"])
    expect(at(seatOthers(planOf(current), input).placed, 2)).toEqual(["k2"])
  })

  test("a reserved table is left empty rather than given to others", () => {
    const tables = tableSettings.parse({ reserved: [{ tableId: "0/1", for: { unit: "Kestrel" } }] })
    const { assignments, unseated } = seatHall(
      dinnerAt([4, 4], [...singles("s", 5), ...party("k", 2, { unit: "kestrel" })], { tables }),
    )
    expect(at(assignments, 1)).toEqual(["k", "k+0"])
    expect(unseated).toHaveLength(1)
  })

  test("is checked, with the people and seats concerned", () => {
    const people = [...singles("k", 3, { tableName: "Table 1" }), person("m", { tableName: "Maple" }), ...party("a", 2)]
    const tables = tableSettings.parse({ reserved: [{ tableId: "0/2", for: { unit: "Kestrel" } }] })
    const seats = taken({ k0: "0/0/0", k1: "0/1/3", k2: "0/1/1", m: "0/2/0", a: "0/1/0", "a+0": "0/1/2" })
    const findings = checkSeating({ ...dinnerAt([2, 4, 4], people, { tables }), seats, holds: [] })
    expect(Object.fromEntries(findings.map((found) => [found.code, [found.participationIds, found.seatIds]]))).toEqual({
      party_split: [
        ["a", "a+0"],
        ["0/1/0", "0/1/2"],
      ],
      listed_table_too_small: [
        ["k0", "k1", "k2"],
        ["0/0/0", "0/0/1"],
      ],
      not_at_listed_table: [
        ["k1", "k2"],
        ["0/1/3", "0/1/1"],
      ],
      listed_table_missing: [["m"], ["0/2/0"]],
      stranger_at_reserved_table: [["m"], ["0/2/0"]],
    })
  })

  test.each([
    [
      [
        ...singles("k", 8, { tableName: "Kestrel" }),
        ...singles("t", 12, { tableName: "Top table" }),
        ...singles("n", 4, { tableName: "Table 2" }),
        ...singles("s", 7),
      ],
      [
        { label: "1", chairs: 12, name: "Top table", main: true },
        { label: "2", chairs: 10 },
        { label: "3", chairs: 10, name: "Kestrel" },
        { label: "4", chairs: 10 },
      ],
    ],
    [["a", "b", "c"].flatMap((host) => party(host, 6)), ["1", "2", "3"].map((label) => ({ label, chairs: 10 }))],
  ])("first tables of 10 hold everybody whole (%#)", (people, expected) => {
    const tables = firstTables(dinnerAt([], people), { guests: people.length, size: 10 })
    expect(tables).toEqual(expected)
    const input = dinnerAt(tables, people)
    expect(codes(input, seatHall(input).assignments)).toEqual([])
  })
})

describe("seating the rest", () => {
  const people = [...singles("s", 4), ...party("a", 2)]
  const sitting = (...chairs: number[]) =>
    taken(Object.fromEntries(chairs.map((chair, number) => [`s${number}`, `0/0/${chair}`])))

  test.each([
    [
      [1, 2, 3, 4],
      ["0/0/0", "0/0/5"],
    ],
    [[0, 1, 3, 4], []],
  ])("with chairs %j taken, a late couple gets %j, by the button and by a late change", (chairs, expected) => {
    const input = dinnerAt([6], people)
    const seats = sitting(...chairs)
    const { kept, placed, unseated } = seatOthers(planOf(seats), input)
    expect(kept).toMatchObject(seats)
    expect([placed.map(({ seatId }) => seatId).sort(), unseated]).toEqual([expected, 2 - expected.length])
    const { proposals } = proposeChange({ ...input, seats, holds: [] }, lateChange.parse({ added: ["a", "a+0"] }), [
      "recommended",
    ])
    expect(proposals[0]?.cards.map(({ to }) => to).sort()).toEqual(expected)
  })

  test("a guest joins their seated host, and leaves the only chair beside another host to that one's guest", () => {
    const input = dinnerAt([6], [...party("a", 2), ...party("b", 2), ...singles("s", 1)])
    const { placed } = seatOthers(planOf(taken({ a: "0/0/0", b: "0/0/2", s0: "0/0/3" })), input)
    expect(placed).toMatchObject(taken({ "b+0": "0/0/1", "a+0": "0/0/5" }))
  })

  test.each([
    ["rows", hallOf({ sections: [ROWS] })],
    ["rows and tables", hallOf({ sections: [ROWS, ROUNDS] })],
    ["a stage and tables", hallOf({ stage: { name: "Stage", rows: rowsOf([3]), numbering }, sections: [ROUNDS] })],
    ["a long table", hallOf({ sections: [{ ...ROUNDS, layout: { kind: "long" } }] })],
    ["no seats", dinnerAt([], []).geometry],
  ])("in %s moves nobody, splits no party and uses no seat twice", (_, geometry) => {
    for (let seed = 1; seed <= 10; seed++) {
      const below = seededDice(seed)
      const guests = [..."abcdefg"].flatMap((host, rank) =>
        party(host, 1 + below(3), { rank: rank < 2 ? rank + 1 : null }),
      )
      const input = dinnerAt([], guests, { geometry })
      const staying = new Set([..."abcdefg"].filter(() => below(2) === 0))
      const before = seatOthers(planOf([]), input).placed.filter(
        ({ participationId: id }) => id === "a" || (id.length === 1 && staying.has(id)),
      )
      const { kept, placed, unseated } = seatOthers(planOf(before), input)
      const all = [...kept, ...placed]
      expect(kept.map(({ seatId }) => seatId)).toEqual(before.map(({ seatId }) => seatId))
      expect(new Set(all.map(({ seatId }) => seatId)).size).toBe(guests.length - unseated)
      expect(codes(input, all)).not.toContain("party_split")
      if (geometry.seats.length > 0) expect(placed.length).toBeGreaterThan(0)
    }
  })
})

test.each([
  ["one-sided partners", { a: {}, b: {}, c: { partnerId: "a" } }, ["ac", "b"]],
  ["mutual partners", { a: { partnerId: "b" }, b: { partnerId: "a" } }, ["ab"]],
  ["a chain", { a: { partnerId: "c" }, b: { partnerId: "d" }, c: { partnerId: "b" }, d: {} }, ["abcd"]],
  [
    "a cycle",
    { a: { partnerId: "b" }, b: { partnerId: "c" }, c: { partnerId: "a" }, d: { partnerId: "d" } },
    ["abc", "d"],
  ],
  ["partners with guests", { g: { guestOfId: "b" }, a: { partnerId: "b" }, b: {} }, ["abg"]],
  ["an absent host", { g: { guestOfId: "x" }, a: { partnerId: "x" }, b: { partnerId: "y" } }, ["ag", "b"]],
])("the parties of %s", (_, links, parties) => {
  const people = Object.entries(links).map(([id, own]) => ({ id, ...own }))
  expect(partiesOf(people).map((members) => members.map(({ id }) => id).join(""))).toEqual(parties)
})
