import { expect, it } from "vitest"
import {
  calledAt,
  doorsPassedBy,
  isKnownTrips,
  knownOf,
  newsSince,
  nextDoor,
  nextTrip,
  withDeeds,
} from "@/lib/cars/car-accounts/rules/phone"
import type { DriverTrip } from "@/lib/cars/car-accounts/schema/driver"

const trip = (id: string, from: number, more: Partial<DriverTrip> = {}, who = "高远"): DriverTrip => ({
  id,
  from,
  ticket: id,
  state: "PLANNED",
  to: from + 60,
  vehicleId: "2",
  vehicle: "2号车",
  lastKm: 1000,
  outKm: null,
  inKm: null,
  extraFen: 0,
  plannedMetres: 12_000,
  drivenMetres: null,
  stops: [{ at: from, place: "机关", address: "", boards: true, who }],
  waitsUntil: null,
  calls: [],
  ...more,
})

it("shows unsent readings, and proposes the last of them for the vehicle's next trip", () => {
  const trips = [trip("a", 600), trip("b", 800), trip("c", 900, { vehicleId: "3", lastKm: 50 })]
  const shown = withDeeds(trips, [
    { kind: "out", tripId: "a", km: 1000 },
    { kind: "in", tripId: "a", km: 1120, extraFen: 0 },
    { kind: "correct", tripId: "a", outKm: 1000, inKm: 1012, extraFen: 0, reason: "输错" },
  ])
  expect(shown).toMatchObject([{ state: "DONE", drivenMetres: 12_000 }, { lastKm: 1012 }, { lastKm: 50 }])
  expect(nextTrip(shown, 0)?.id).toBe("b")
})

it("proposes an unsent reading for a trip that was planned earlier, and not for one that was driven before", () => {
  const done = trip("c", 900, { state: "DONE", lastKm: 950, outKm: 950, inKm: 1000 })
  const shown = withDeeds(
    [trip("a", 600), trip("b", 800), done],
    [
      { kind: "out", tripId: "b", km: 1000 },
      { kind: "in", tripId: "b", km: 1052, extraFen: 0 },
    ],
  )
  expect(shown.map(({ lastKm }) => lastKm)).toEqual([1052, 1000, 950])
})

it("goes from door to door by unsent ticks, and names whom the car has passed by", () => {
  const rideOf = (requestId: string) => ({ requestId, leg: "OUT" }) as const
  const stops = [true, false].flatMap((boards) =>
    ["甲", "乙", "丙"].map((who) => ({ at: 600, place: "", address: "", boards, who, ride: rideOf(who) })),
  )
  const after = (...deeds: (readonly ["tick" | "untick", string, boolean])[]): string => {
    const [shown] = withDeeds(
      [trip("a", 600, { state: "UNDER_WAY", stops })],
      deeds.map(([kind, who, boards]) => ({ kind, tripId: "a", ...rideOf(who), boards })),
    )
    const door = nextDoor(shown)
    return `${door?.who} ${door?.boards} ${doorsPassedBy(shown).map(({ who }) => who)}`.trim()
  }
  expect(after(["tick", "甲", true])).toBe("乙 true")
  expect(after(["tick", "甲", true], ["untick", "甲", true])).toBe("甲 true")
  expect(after(["tick", "乙", true])).toBe("甲 true")
  expect(after(["tick", "丙", true], ["tick", "甲", false])).toBe("丙 false 乙")
})

it("puts today's trip before one of yesterday that was never recorded", () => {
  expect(nextTrip([trip("old", 100), trip("today", 2000)], 1440)?.id).toBe("today")
})

it("names what has changed since the driver looked, but not what the driver has finished", () => {
  const before = ["done", "lost", "moved", "riders", "changed", "same"].map((id, at) => trip(id, 100 * (at + 1)))
  const after = [
    trip("done", 100, { state: "DONE" }),
    trip("moved", 310),
    trip("riders", 400, {}, "罗建明"),
    trip("changed", 500, { vehicleId: "3" }),
    trip("same", 600, { state: "UNDER_WAY" }),
    trip("added", 700),
  ]
  const news = newsSince(knownOf(before), knownOf(after), ["done"], 0)
  expect(news.map(({ id, kind }) => [id, kind])).toEqual(
    ["lost", "moved", "riders", "changed", "added"].map((kind) => [kind, kind]),
  )
})

it("puts today's trip before one of an earlier day that was never closed", () => {
  const old = trip("old", 100, { state: "UNDER_WAY" })
  expect(nextTrip([old, trip("today", 2000)], 1440)?.id).toBe("today")
  expect(nextTrip([old, trip("tomorrow", 3000)], 1440)?.id).toBe("old")
  expect(nextTrip([{ ...old, to: 1500 }, trip("today", 2000)], 1440)?.id).toBe("old")
})

it("says of a shared trip only who is no longer fetched, who is added and whose time has moved", () => {
  const shared = (...doors: (readonly [string, number])[]) =>
    knownOf([trip("a", 400, { stops: doors.map(([who, at]) => ({ at, who, place: "", address: "", boards: true })) })])
  const before = shared(["甲", 420], ["乙", 423], ["丙", 426], ["丁", 429], ["丙", 600], ["丁", 670])
  const after = shared(["甲", 420], ["丙", 426], ["丁", 429], ["戊", 600], ["丁", 707])
  expect(newsSince(before, after, [], 0)[0].riders).toEqual([
    { kind: "dropped", who: "乙", at: null },
    { kind: "dropped", who: "丙", at: 600 },
    { kind: "added", who: "戊", at: 600 },
    { kind: "moved", who: "丁", at: 707 },
  ])
})

it("takes up the trips that a phone has stored only if they are whole", () => {
  const stored = JSON.parse(JSON.stringify(knownOf([trip("a", 400)])))
  expect(isKnownTrips(stored)).toBe(true)
  expect(isKnownTrips({ a: { ...stored.a, pickUps: undefined } })).toBe(false)
})

it("names the number of a stop by its holder, who need not ride", () => {
  const calls = [
    { name: "小何 13800000001", phone: "13800000001" },
    { name: "13800000002", phone: "13800000002" },
  ]
  expect(calls.map(({ phone }) => calledAt({ calls }, { phone, who: "高远" }))).toEqual(["小何", "高远"])
})
