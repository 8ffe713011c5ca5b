import { describe, expect, test } from "vitest"
import { movesBetween } from "@/lib/seating/rules/moves"
import { seatAnew, seatOthers } from "@/lib/seating/rules/seat-rest"
import { keptSeats } from "@/lib/seating/rules/shared-hall"
import { banquetFaults } from "@/lib/seating/rules/tables/faults"
import { tableFindings } from "@/lib/seating/rules/tables/findings"
import { filledByRank } from "@/lib/seating/rules/tables/main-table"
import { placesAround } from "@/lib/seating/rules/tables/places-around"
import { buildTables, type TablesInput } from "@/lib/seating/rules/tables/problem"
import { tableRings } from "@/lib/seating/rules/tables/ring"
import { tableWishes } from "@/lib/seating/rules/tables/wishes"
import type { SeatingSeat } from "@/lib/seating/schema"
import { constraints } from "@/lib/seating/schema/constraint"
import type { TableFinding, TableWish } from "@/lib/seating/schema/table"
import { tableSettings } from "@/lib/seating/schema/table"
import { banquetHall, banquetInput, company, guest } from "../../support/tables/banquet-hall"
import { ask, person } from "./sample"

/** Clockwise from the host: the seat before is at his right, the seat after at his left. */
describe("the order around one table", () => {
  test.each([
    [10, 0, true, 5, [9, 1, 4, 6, 8, 2, 3, 7]],
    [8, 0, true, 4, [7, 1, 3, 5, 6, 2]],
    [8, 2, true, 6, [1, 3, 5, 7, 0, 4]],
    [9, 0, true, 4, [8, 1, 3, 5, 7, 2, 6]],
    [2, 0, true, 1, []],
    [1, 0, true, null, []],
    [6, 0, false, null, [5, 1, 4, 2, 3]],
  ])("%i seats, host at %i", (count, host, withDeputy, deputy, guests) => {
    expect(placesAround(count, host, withDeputy)).toEqual({ host, deputy, guests })
  })

  test("everybody has a place of their own, whatever the size", () => {
    for (let count = 1; count <= 30; count++)
      for (const withDeputy of [true, false]) {
        const { host, deputy, guests } = placesAround(count, count - 1, withDeputy)
        const all = [host, ...(deputy === null ? [] : [deputy]), ...guests]
        expect(all.sort((a, b) => a - b)).toEqual([...Array(count).keys()])
      }
  })

  test("the host faces the door, wherever it is", () => {
    const at = (doors: string[]) => {
      const [ring] = tableRings(banquetHall([8, 8], { doors }))
      const seat = ring?.seats[ring.host]
      return [
        Math.sign(Math.round((seat?.x ?? 0) - (ring?.table.x ?? 0))),
        Math.sign(Math.round((seat?.y ?? 0) - (ring?.table.y ?? 0))),
      ]
    }
    expect(at(["南门"])).toEqual([0, -1])
    expect(at(["北门"])).toEqual([0, 1])
    expect(at([])).toEqual([0, -1])
    expect(at(["西门@1"])[0]).toBe(1)
  })
})

/** The plan after the engine has run, and the table of each person. */
function arranged(input: TablesInput, seat = seatAnew): { seats: SeatingSeat[]; tableOf: Map<string, string> } {
  const { geometry, people, settings, wishes, knowsDiets } = input
  const plan = { seats: [...input.seats], holds: [], reserves: [], away: [], hallFrom: null }
  const asked = ask(
    geometry,
    people.map(({ id, category, groupId, rank, leads }) =>
      person(id, { category, groupId, rank, duty: leads ? "团长" : "" }),
    ),
    {
      tables: settings,
      current: input.seats,
      constraints: constraints.parse(
        wishes.map(({ kind, people: ids, tables, ...head }) => ({
          ...{ ...head, people: ids, who: { people: ids }, where: { tables } },
          kind: { only: "zone", never: "keepOut" }[kind] ?? kind,
        })),
      ),
      diets: knowsDiets ? new Map(people.flatMap(({ id, diet }) => (diet ? [[id, diet]] : []))) : undefined,
    },
  )
  const { kept, placed } = seat(plan, { ...asked, locked: keptSeats(plan, asked) })
  const seats = [...kept, ...placed]
  const tableOfSeat = new Map(geometry.seats.map(({ id, table }) => [id, table ?? ""]))
  return { seats, tableOf: new Map(seats.map((one) => [one.participationId, tableOfSeat.get(one.seatId) ?? ""])) }
}
const labels = (input: TablesInput): string[] => input.geometry.tables.map((table) => table.id)

describe("a whole banquet", () => {
  test("main table by the list, delegations whole, halal apart, a host at every table", () => {
    const geometry = banquetHall([10, 10, 10, 10])
    const [main = "", second = ""] = labels(banquetInput(geometry, []))
    const people = company(36, 9).map((person, n) => ({
      ...person,
      diet: [5, 14, 23].includes(n) ? ("halal" as const) : ("" as const),
    }))
    const vips = ["h", "d", "v1", "v2", "v3", "v4"].map((id) => guest(id, { category: "INVITED" }))
    const input = banquetInput(geometry, [...people.slice(0, 28), ...vips], {
      settings: {
        host: "h",
        deputyHost: "d",
        guests: ["v1", "v2", "v3", "v4"],
        diets: [{ tableId: second, diet: "halal" }],
      },
    })
    const { seats, tableOf } = arranged(input)
    expect(seats.length).toBe(28 + 6)
    // 25 ordinary guests for two tables of ten: four fill the main table, and only one sits among the halal guests.
    expect([main, second].map((id) => [...tableOf.values()].filter((table) => table === id).length)).toEqual([10, 4])
    expect(vips.map(({ id }) => tableOf.get(id))).toEqual(vips.map(() => main))
    const [ring] = tableRings(geometry)
    const around = (place: number) =>
      seats.find((one) => one.seatId === ring?.seats[(place + 10) % 10]?.id)?.participationId
    expect([0, 5, -1, 1, 4, 6].map(around)).toEqual(["h", "d", "v1", "v2", "v3", "v4"])
    expect(seats.find((one) => one.participationId === "v1")?.reason).toMatchObject({
      code: "table_place",
      as: "mainGuest",
      place: 1,
    })
  })

  test("all that is asked holds when it can", () => {
    const geometry = banquetHall([10, 10, 10, 10, 6])
    const [main = "", , , , small = ""] = labels(banquetInput(geometry, []))
    const people = company(27, 9).map((person, n) => (n % 9 === 8 ? { ...person, diet: "halal" as const } : person))
    const vips = ["h", "v1"].map((id) => guest(id))
    const wishes: TableWish[] = [
      { id: "w1", kind: "together", weight: "hard", people: ["p2", "p11"], tables: [], note: "" },
      { id: "w2", kind: "apart", weight: "hard", people: ["p3", "p4"], tables: [], note: "" },
    ]
    const input = banquetInput(geometry, [...people, ...vips], {
      wishes,
      settings: { host: "h", guests: ["v1"], hostEach: "must", diets: [{ tableId: small, diet: "halal" }] },
    })
    const { seats, tableOf } = arranged(input)
    expect(["p9", "p18", "p27"].map((id) => tableOf.get(id))).toEqual([small, small, small])
    expect([...tableOf.values()].filter((table) => table === small).length).toBe(3)
    expect([...tableOf.values()].filter((table) => table === main).length).toBe(2)
    expect(tableOf.get("p2")).toBe(tableOf.get("p11"))
    expect(tableOf.get("p3")).not.toBe(tableOf.get("p4"))
    for (const ring of tableRings(geometry).slice(1, 4)) {
      const company = seats.filter((one) => tableOf.get(one.participationId) === ring.table.id)
      if (company.length === 0) continue
      const host = seats.find((one) => one.seatId === ring.seats[ring.host]?.id)
      expect(["p1", "p10", "p19"]).toContain(host?.participationId)
      expect(host?.reason).toMatchObject({ as: "host" })
    }
  })

  test("locked people stay, and their delegations join them", () => {
    const geometry = banquetHall([4, 4, 4])
    const people = company(8, 4)
    const seat = (participationId: string, seatId: string, locked = false): SeatingSeat => ({
      participationId,
      seatId,
      locked,
      reason: null,
    })
    const now = [
      ...people.slice(0, 4).map((person, n) => seat(person.id, `0/1/${(n + 2) % 4}`, n === 2)),
      seat("p5", "0/2/3", true),
    ]
    const after = arranged(banquetInput(geometry, people, { seats: now, settings: { least: 0 } })).seats
    expect(people.map(({ id }) => after.find((one) => one.participationId === id)?.seatId[2]).join("")).toBe("11112222")
    expect(after.find((one) => one.participationId === "p3")).toMatchObject({ seatId: "0/1/0", locked: true })
    expect(after.find((one) => one.participationId === "p5")).toMatchObject({ seatId: "0/2/3", locked: true })
    expect(new Set(after.map((one) => one.seatId)).size).toBe(8)
  })

  test("with a weight for staying, delegations keep their tables", () => {
    const geometry = banquetHall([4, 4, 4, 4])
    const people = company(12, 4)
    const seats = people.map(
      (person, n): SeatingSeat => ({
        participationId: person.id,
        seatId: `0/${3 - Math.floor(n / 4)}/${n % 4}`,
        locked: false,
        reason: null,
      }),
    )
    const tableOfFirst = (stay: number) =>
      arranged(banquetInput(geometry, people, { seats, settings: { stay } })).tableOf.get("p1")
    expect([0, 5].map(tableOfFirst)).toEqual(["0/1", "0/3"])
  })

  test("one newcomer moves nobody else", () => {
    const geometry = banquetHall([4, 4])
    const people = company(3, 3)
    const seats = people.slice(0, 2).map(
      (person, n): SeatingSeat => ({
        participationId: person.id,
        seatId: `0/1/${n + 1}`,
        locked: false,
        reason: null,
      }),
    )
    const after = arranged(banquetInput(geometry, people, { seats }), seatOthers).seats
    expect(movesBetween(seats, after).map((move) => move.participationId)).toEqual(["p3"])
  })

  test("where diets are not known, diet tables are left as they are", () => {
    const geometry = banquetHall([4, 4, 4])
    const [, second = ""] = labels(banquetInput(geometry, []))
    const people = company(6, 3)
    const seats: SeatingSeat[] = [{ participationId: "p6", seatId: "0/1/2", locked: false, reason: null }]
    const input = banquetInput(geometry, people, {
      seats,
      knowsDiets: false,
      settings: { diets: [{ tableId: second, diet: "halal" }] },
    })
    const { tableOf } = arranged(input)
    expect([...tableOf].filter(([, table]) => table === second)).toEqual([["p6", second]])
    expect(JSON.stringify(buildTables(input).problem)).not.toContain("halal")
  })

  test("equal input, equal plan; the order of the lists given plays no role for who is with whom", () => {
    const input = banquetInput(banquetHall([6, 6, 6]), company(18, 6))
    expect(arranged(input)).toEqual(arranged(input))
    expect(arranged({ ...input, people: input.people.toReversed() })).toEqual(arranged(input))
  })
})

describe("what cannot be is said by counting", () => {
  const people = company(8, 4)
  const wish = (id: string, kind: TableWish["kind"], ids: string[], tables: string[] = []): TableWish => ({
    id,
    kind,
    weight: "hard",
    people: ids,
    tables,
    note: "",
  })
  const geometry = banquetHall([4, 4, 4])
  const [main = "", second = "", third = ""] = geometry.tables.map((table) => table.id)
  const seat = (participationId: string, seatId: string): SeatingSeat => ({
    participationId,
    seatId,
    locked: true,
    reason: null,
  })
  type Over = Parameters<typeof banquetInput>[2]
  const halal = people.map((person) => ({ ...person, diet: "halal" as const }))
  const cases: [string, Partial<TableFinding>, Over, typeof people?, typeof geometry?][] = [
    ["no tables", { code: "no_tables" }, {}, people, { ...geometry, tables: [] }],
    ["too many guests", { code: "too_many_guests", guests: 13, seats: 12 }, {}, company(13, 4)],
    [
      "a company too large for any table",
      { code: "together_too_many", people: 5, seats: 4, wishes: ["a"] },
      { wishes: [wish("a", "together", ["p1", "p2", "p3", "p4", "p5"])] },
    ],
    [
      "together and apart",
      { code: "together_and_apart", wishes: ["a", "b"] },
      { wishes: [wish("a", "together", ["p1", "p2"]), wish("b", "apart", ["p2", "p1"])] },
    ],
    [
      "no table for both",
      { code: "together_no_table", wishes: ["a"] },
      {
        wishes: [
          wish("a", "together", ["p1", "p2"]),
          wish("b", "only", ["p1"], [main]),
          wish("c", "only", ["p2"], [second]),
        ],
      },
    ],
    [
      "more apart than tables",
      { code: "apart_too_few_tables", people: 4, tables: 3 },
      { wishes: [wish("a", "apart", ["p1", "p2", "p3", "p4"])] },
    ],
    [
      "nowhere",
      { code: "nowhere", wishes: ["a", "b"] },
      { wishes: [wish("a", "only", ["p1"], [main]), wish("b", "never", ["p1"], [main])] },
    ],
    [
      "a table that is not there",
      { code: "no_such_table", table: "x", wishes: ["a"] },
      { wishes: [wish("a", "only", ["p1"], ["x", third])] },
    ],
    ["no table for a diet", { code: "diet_without_table", diet: "halal", people: 8 }, {}, halal],
    [
      "a diet table too small",
      { code: "diet_too_small", people: 8, seats: 4 },
      { settings: { diets: [{ tableId: third, diet: "halal" }] } },
      halal,
    ],
    [
      "somebody at the main table with a diet",
      { code: "diet_at_main", diet: "halal", names: { list: ["p2"] } },
      { settings: { host: "p1", guests: ["p2"], diets: [{ tableId: third, diet: "halal" }] } },
      people.map((person) => (person.id === "p2" ? { ...person, diet: "halal" as const } : person)),
    ],
    [
      "the main table set for halal",
      { code: "diet_on_main" },
      { settings: { host: "p1", diets: [{ tableId: main, diet: "halal" }] } },
    ],
    [
      "more named than the main table holds",
      { code: "main_too_small", people: 5, seats: 4 },
      { settings: { host: "p1", guests: ["p2", "p3", "p4", "p5"] } },
    ],
    ["two hosts in one", { code: "main_twice", name: "p1" }, { settings: { host: "p1", deputyHost: "p1" } }],
    ["a host who does not come", { code: "main_not_attending", people: 1 }, { settings: { host: "gone" } }],
    [
      "locked on a seat out of use",
      { code: "locked_on_blocked", name: "p1" },
      { seats: [seat("p1", "0/1/0")] },
      people,
      banquetHall([4, 4, 4], { blocked: ["2-1"] }),
    ],
  ]
  test.each(cases)("%s", (_, expected, over, guests = people, hall = geometry) => {
    const input = banquetInput(hall, guests, over)
    const found = tableFindings(input, buildTables(input))
    expect(found).toContainEqual(expect.objectContaining(expected))
    // The rest is kept: a plan is made all the same, nobody twice, no seat twice.
    const { seats } = arranged(input)
    expect(new Set(seats.map((one) => one.seatId)).size).toBe(seats.length)
    expect(new Set(seats.map((one) => one.participationId)).size).toBe(seats.length)
  })

  test("nothing is found where all is well", () => {
    const input = banquetInput(geometry, people, { settings: { host: "p1" } })
    expect(tableFindings(input, buildTables(input))).toEqual([])
  })
})

test("requirements of the plan that speak of tables, whatever way the place is named", () => {
  const geometry = banquetHall([4, 4, 4])
  const [main = "", second = "", third = ""] = geometry.tables.map((table) => table.id)
  const list = constraints.parse([
    { id: "a", kind: "zone", who: { people: ["p1"] }, where: { tables: [third] }, weight: 30 },
    { id: "b", kind: "keepOut", who: { people: ["p1"] }, where: { rows: [{ area: "0", from: 0, to: 1 }] } },
    { id: "c", kind: "zone", who: { people: ["p1"] }, where: { seats: ["0/1/2"] } },
    { id: "d", kind: "zone", who: { people: ["p1"] }, where: { areas: ["0"] } },
    { id: "e", kind: "together", people: ["p1", "p2"] },
    { id: "f", kind: "apart", people: ["p1", "p2"], active: false },
    { id: "g", kind: "zone", who: {}, where: { tables: [third] } },
    { id: "h", kind: "votingSeats" },
  ])
  const wishes = tableWishes(list, geometry, (who) => who.people)
  expect(wishes.map(({ id, kind, tables }) => [id, kind, tables])).toEqual([
    ["a", "only", [third]],
    ["b", "never", [main, second]],
    ["c", "only", [second]],
    ["d", "only", [main, second, third]],
    ["e", "together", []],
  ])
})

test("a seated banquet: halal guests among others, and guests out of their place at the main table", () => {
  const rings = tableRings(banquetHall([8, 8, 8])).map((ring, at) => ({
    ...ring,
    table: { ...ring.table, main: at === 0 },
  }))
  const tables = tableSettings.parse({ host: "host", guests: ["first", "second"] })
  const people = ["host", "first", "second"].map((id) => ({ id, name: id }))
  const sit = (participationId: string, table: number, fromHost: number, locked = false) => ({
    participationId,
    locked,
    seatId: rings[table]?.seats[(rings[table].host + fromHost) % 8]?.id ?? "",
  })
  const faults = (...seats: ReturnType<typeof sit>[]) =>
    banquetFaults(
      rings,
      { tables, seats: [sit("host", 0, 0), sit("halal", 1, 0), ...seats] },
      people,
      new Set(["halal", "first"]),
    )
  expect(faults(sit("first", 0, 7), sit("second", 0, 1), sit("other", 2, 0))).toEqual({
    mixedTables: [],
    misplaced: [],
    emptyMain: [],
  })
  expect(faults(sit("first", 0, 1), sit("second", 0, 7), sit("other", 1, 1))).toEqual({
    mixedTables: [rings[1]?.table.label],
    misplaced: ["first", "second"],
    emptyMain: [],
  })
  expect(faults(sit("first", 0, 3, true)).misplaced).toEqual([])
})

describe("the host's seat at the main table", () => {
  const geometry = banquetHall([4, 4, 4])
  const people = company(10, 5).map((person, at) => ({ ...person, rank: at + 1 }))
  const [ring] = tableRings(geometry)
  const atTheHead = (seats: readonly SeatingSeat[]) =>
    seats.find(({ seatId }) => seatId === ring?.seats[ring.host]?.id)?.participationId
  const findingsOf = (input: TablesInput) => tableFindings(input, buildTables(input))

  test.each([
    ["only guests are named", { guests: ["p1", "p2", "p3", "p4"] }, "p1"],
    ["the host does not come", { host: "gone", guests: ["p1", "p2", "p3"] }, "p1"],
    ["there is only a deputy host", { deputyHost: "p2", guests: ["p1", "p3", "p4"] }, "p2"],
  ])("goes to the first in order when %s, and the host is asked for", (_, settings, name) => {
    const input = banquetInput(geometry, people, { settings })
    expect(atTheHead(arranged(input).seats)).toBe(name)
    expect(findingsOf(input)).toContainEqual({ code: "main_without_host", wishes: [], name })
  })

  test("goes to a host who is named later, although the same people stay at the table", () => {
    const { seats } = arranged(banquetInput(geometry, people, { settings: { guests: ["p1", "p2", "p3", "p4"] } }))
    const again = banquetInput(geometry, people, { seats, settings: { host: "p3", guests: ["p1", "p2", "p4"] } })
    expect(atTheHead(arranged(again).seats)).toBe("p3")
  })

  test.each([
    [{}, { host: "p1", guests: ["p2", "p3", "p4"] }],
    [{ host: "p3" }, { host: "p3", guests: ["p1", "p2", "p4"] }],
    [
      { deputyHost: "p1", guests: ["p9"] },
      { host: "p2", guests: ["p9", "p3"] },
    ],
  ])("filling %j by rank gives %j", (named, filled) => {
    const ranked = people.map(({ id }) => id)
    expect(filledByRank(tableSettings.parse(named), ranked, 4)).toEqual(filled)
  })

  test("a main table without anybody is reported, on its page and by the checks", () => {
    const input = banquetInput(geometry, people)
    expect(findingsOf(input)).toEqual([{ code: "main_empty", wishes: [], table: ring?.table.label }])
    const seats = [{ participationId: "p1", seatId: "0/1/0", locked: false }]
    const faults = banquetFaults(tableRings(geometry), { tables: input.settings, seats }, people, new Set())
    expect(faults.emptyMain).toEqual([ring?.table.label])
  })
})
