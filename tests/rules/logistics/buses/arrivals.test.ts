import { expect, test } from "vitest"
import { fromMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import { groupArrivals } from "@/lib/logistics/buses/rules/pick-ups"
import { readArrival } from "@/lib/logistics/buses/rules/read-arrival"
import type { Arrival } from "@/lib/logistics/buses/schema/arrival"
import { arrival, EVENT } from "./ground"

test.each([
  ["1月12日 15:20 G1234 云溪东站", "2027-01-12 15:20", "云溪东站", "G1234", null],
  ["12日下午3点乘G88次到云溪东站", "2027-01-12 15:00", "云溪东站", "G88", null],
  ["１月１２日１５：２０　ｄ３０２　高铁站", "2027-01-12 15:20", "高铁站", "D302", null],
  ["2027-01-12 09:05 CA1501 萧山机场T3", "2027-01-12 09:05", "萧山机场T3", "CA1501", null],
  ["1月12日晚上8点半抵达火车站，请接站", "2027-01-12 20:30", "火车站", "", null],
  ["云溪站 1/12 16:40 1461次", "2027-01-12 16:40", "云溪站", "1461", null],
  ["1月12日14:00云溪站", "2027-01-12 14:00", "云溪站", "", null],
  ["1月12日 02:00 K56 云溪站", "2027-01-12 02:00", "云溪站", "K56", "night"],
  ["1月12日3点到云溪站", "2027-01-12 03:00", "云溪站", "", "night"],
  ["1月12日 15:00", "2027-01-12 15:00", "", "", "no_station"],
  ["1月12日 15:00 需接站", "2027-01-12 15:00", "", "", "no_station"],
  ["1月12日下午 云溪站", null, "云溪站", "", "no_time"],
  ["15:20 G1234", null, "", "G1234", "no_day"],
  ["待定", null, "", "", "no_day"],
  ["3月12日 15:20 云溪站", "2027-03-12 15:20", "云溪站", "", "outside_event"],
])("%s is read as %s", (text, ...expected) => {
  const { due, station, service, doubt } = readArrival(text, EVENT)
  expect([due && stampOf(fromMinutes(due), EVENT.zone), station, service, doubt]).toEqual(expected)
})

function keysOf(settled: readonly Arrival[], loose: readonly Arrival[], closed = ""): Record<string, string> {
  let made = 0
  const grouped = groupArrivals(settled, loose, {
    seats: 4,
    isOpen: (key) => key !== closed,
    newKey: () => `new${++made}`,
  })
  return Object.fromEntries(grouped.map(({ participationId, pickUpKey }) => [participationId, pickUpKey]))
}

test("a pick-up has one station, one destination, half an hour and the seats of one vehicle", () => {
  const loose = [
    arrival("a", 0),
    arrival("west", 5, { station: "西站" }),
    arrival("other hotel", 6, { destination: "东湖宾馆" }),
    arrival("party", 10, { along: 3 }),
    arrival("b", 30),
    arrival("c", 31),
  ]
  expect(keysOf([], loose)).toEqual({
    a: "new1",
    b: "new1",
    west: "new2",
    "other hotel": "new3",
    party: "new4",
    c: "new5",
  })
})

test("a late train keeps its pick-up while it fits or is all of it, and else joins one that has not left", () => {
  const sent = (id: string, at: number, pickUpKey: string) => arrival(id, at, { pickUpKey })
  const others = [sent("on time", 0, "first"), sent("later", 120, "second")]
  expect(keysOf(others, [sent("late", 25, "first")])).toEqual({ late: "first" })
  expect(keysOf(others, [sent("late", 100, "first")])).toEqual({ late: "second" })
  expect(keysOf(others, [sent("late", 100, "first")], "second")).toEqual({ late: "new1" })
  expect(keysOf(others, [sent("a", 110, "own"), sent("b", 110, "own")])).toEqual({ a: "own", b: "own" })
})
