import { describe, expect, test } from "vitest"
import { type SearchNews, searchLoop } from "@/components/cars/dispatch/search-loop"
import { whyUnserved } from "@/lib/cars/dispatch/rules/judge"
import { planDay } from "@/lib/cars/dispatch/rules/plan"
import { waysOut } from "@/lib/cars/dispatch/rules/ways-out"
import type { DispatchProblem, RideRequest } from "@/lib/cars/dispatch/schema"
import { at, car, dayOf, leg, OFFICE_DAY, outing, randomDay, ride } from "@/tests/support/dispatch/days"
import { faultsOfDay } from "@/tests/support/dispatch/evaluate-day"
import { propose } from "@/tests/support/dispatch/propose"

/** The problem once these requests are stored, with the cars for hire. */
const storing = (problem: DispatchProblem, changed: readonly RideRequest[]): DispatchProblem => ({
  ...problem,
  vehicles: [...problem.vehicles, ...(problem.forHire ?? [])],
  requests: problem.requests.map((request) => changed.find(({ id }) => id === request.id) ?? request),
})

describe("ways out", () => {
  test("the request for which all three cars are out can share, go at another time, or hire", () => {
    const [{ request, ways }, ...others] = propose(OFFICE_DAY).waysOut
    expect([request, others, ways.length]).toEqual(["luo", [], 3])
    expect(ways[0]).toMatchObject({ kind: "share", sharesWith: ["gao"], shift: { out: -15, back: 0 }, price: 0 })
    expect(ways[0].changes.map((change) => change.request)).toEqual(["luo", "luo"])
    expect(new Set(ways.map(({ kind }) => kind)).size).toBe(3)
  })

  test("where only the way back lacks a car, the offer names that car", () => {
    const asked = outing("a", "city", "9:00", "16:00")
    const { trips } = planDay(dayOf([{ ...asked, back: undefined }]))
    const vehicles = [car("1", { to: at("13:00") }), car("2", { from: at("13:00") })]
    expect(waysOut(dayOf([asked], { vehicles, previous: trips }), "a")).toMatchObject([
      { kind: "as_asked", vehicle: "2" },
    ])
  })

  const first = { priority: 1, alone: true }
  const toCity = ride("a", leg("office", "city", "9:00"), first)
  const hired = car("bus", { seats: 20, tariff: { perKilometre: 100, perHour: 600, perTrip: 20_000 } })
  test.each<[DispatchProblem, object]>([
    [dayOf([toCity, ride("b", leg("office", "east", "10:30"))]), { kind: "shift", shift: { out: 30 }, price: 9600 }],
    [
      dayOf([toCity, ride("b", leg("office", "east", "10:30"))]),
      { kind: "shift_other", other: "a", shift: { out: -30 } },
    ],
    [
      dayOf([toCity, ride("b", leg("office", "city", "9:00"))]),
      { kind: "share", sharesWith: ["a"], shift: { out: 0 }, price: 0 },
    ],
    [
      dayOf([ride("b", leg("office", "city", "9:00"), { load: 12 })], { forHire: [hired] }),
      { kind: "hire", vehicle: "bus", price: 30_800 },
    ],
    [
      dayOf([
        outing("a", "hotel", "7:00", "20:00", { ...first, carWaits: true }),
        ride("b", leg("office", "east", "13:00")),
      ]),
      { kind: "release", other: "a" },
    ],
    [
      dayOf([ride("b", leg("office", "city", "9:00", 0, { maxRide: 50 }))]),
      { kind: "longer_ride", requests: [{ out: { maxRide: 60 } }] },
    ],
  ])("case %#", (problem, way) => {
    const [{ ways }] = propose(problem).waysOut
    expect(ways.find(({ kind }) => "kind" in way && kind === way.kind)).toMatchObject(way)
  })

  test.each([
    ["10:30", true],
    ["11:00", false],
    ["12:00", false],
  ])("a later start cuts a stay by at most a third: with the car back at %s it is offered: %s", (back, offered) => {
    const returns = { pickUp: { place: "city", from: at(back) - 60, to: at(back) - 60 } }
    const taken = ride("a", leg("office", "city", "6:00"), {
      ...first,
      back: { ...leg("city", "office", "6:00"), ...returns },
      carWaits: true,
    })
    const [{ ways }] = propose(dayOf([taken, outing("b", "east", "9:30", "13:10")])).waysOut
    expect(ways.some(({ kind }) => kind === "shift")).toBe(offered)
    expect(ways.filter(({ other, shift }) => other === "a" && shift.out - shift.back > 80)).toEqual([])
  })

  test("a request that fits gets that way alone, and has no reason", () => {
    expect(waysOut(dayOf([toCity]), "a")).toMatchObject([{ kind: "as_asked", requests: [], price: 14_400 }])
    expect(whyUnserved(dayOf([toCity]), "a")).toBeNull()
    expect(whyUnserved(dayOf([toCity], { vehicles: [] }), "a")).toEqual({ code: "no_vehicle" })
  })

  test("on random days every way out keeps every rule, loses nobody, and holds when the day is planned again", () => {
    const kinds = new Set<string>()
    for (let seed = 1; seed <= 24; seed++) {
      const problem = randomDay(seed)
      const proposal = propose(problem, { steps: 30 })
      for (const { request, ways } of proposal.waysOut) {
        const left = proposal.unserved.map((open) => open.request).filter((id) => id !== request)
        expect(ways.map(({ price }) => price)).toEqual(ways.map(({ price }) => price).sort((a, b) => a - b))
        for (const way of ways) {
          const stored = storing(problem, way.requests)
          const title = `seed ${seed}, ${request}, ${way.kind}`
          expect(faultsOfDay(stored, way.trips, left), title).toEqual([])
          const requests = stored.requests.filter(({ id }) => !left.includes(id))
          expect(planDay({ ...stored, requests, previous: way.trips }, { steps: 0 }).unserved, title).toEqual([])
          kinds.add(way.kind)
        }
      }
    }
    expect([...kinds]).toEqual(
      expect.arrayContaining(["share", "shift", "shift_other", "release", "hire", "longer_ride"]),
    )
  })
})

test("a search in slices that is stopped gives its best so far, and one that is dropped gives nothing", () => {
  const news: SearchNews[] = []
  const ask = searchLoop((latest) => news.push(latest), { slice: 1, pause: 0 })
  ask({ kind: "start", problem: OFFICE_DAY })
  ask({ kind: "drop" })
  ask({ kind: "stop" })
  expect(news).toEqual([])
  ask({ kind: "start", problem: OFFICE_DAY })
  ask({ kind: "stop" })
  const [{ progress, proposal }] = news
  expect(progress).toBe(1)
  expect(
    faultsOfDay(OFFICE_DAY, proposal?.trips ?? [], proposal?.unserved.map(({ request }) => request) ?? []),
  ).toEqual([])
})
