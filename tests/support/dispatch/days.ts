import { travelOf } from "@/lib/cars/dispatch/rules/travel"
import {
  type DispatchProblem,
  LEGAL_REST,
  type Leg,
  type RideRequest,
  type Travel,
  type Vehicle,
} from "@/lib/cars/dispatch/schema"
import type { TourProblem } from "@/lib/cars/dispatch/schema/tours"
import { diceOf } from "./instances"

/** "9:30" in minutes. */
export const at = (time: string): number => time.split(":").reduce((sum, part) => 60 * sum + Number(part), 0)

const way = (from: string, to: string, minutes: number) => ({ from, to, minutes, metres: 800 * minutes })

/** A county: the office, the station, a hotel, the city, two townships beside each other and a village far out. */
export const COUNTY: Travel = travelOf([
  way("office", "station", 20),
  way("office", "hotel", 10),
  way("office", "city", 60),
  way("office", "east", 40),
  way("office", "south", 45),
  way("east", "south", 15),
  way("office", "village", 150),
])

export const car = (id: string, more: Partial<Vehicle> = {}): Vehicle => ({
  id,
  seats: 4,
  base: "office",
  from: at("6:00"),
  to: at("22:00"),
  tariff: { perKilometre: 150 },
  ...more,
})

/** A leg that leaves at `time`, or up to `slack` minutes later, and takes at most half an hour longer than the direct drive. */
export const leg = (from: string, to: string, time: string, slack = 0, more: Partial<Leg> = {}): Leg => ({
  pickUp: { place: from, from: at(time), to: at(time) + slack, wish: at(time) },
  dropOff: { place: to, from: at(time), to: at("22:00") },
  maxRide: 30 + (COUNTY.minutes[COUNTY.places.indexOf(from)]?.[COUNTY.places.indexOf(to)] ?? 0),
  ...more,
})

export const ride = (id: string, out: Leg, more: Partial<RideRequest> = {}): RideRequest => ({
  id,
  load: 1,
  out,
  ...more,
})

/** From the office to a place and back. */
export const outing = (id: string, to: string, leaves: string, returns: string, more: Partial<RideRequest> = {}) =>
  ride(id, leg("office", to, leaves), { back: leg(to, "office", returns), ...more })

export const dayOf = (requests: RideRequest[], more: Partial<DispatchProblem> = {}): DispatchProblem => ({
  travel: COUNTY,
  vehicles: [car("1")],
  requests,
  ...more,
})

/** Eight leaders, three cars and fourteen requests. At two o'clock all cars are out, and "luo" wants one too. */
export const OFFICE_DAY: DispatchProblem = dayOf(
  [
    ride("cui", leg("office", "station", "7:30", 10)),
    ride("xu", leg("hotel", "office", "7:40", 10)),
    outing("li", "east", "8:40", "10:50"),
    outing("wei", "south", "8:40", "10:30"),
    outing("gao early", "hotel", "10:00", "11:30"),
    ride("guests", leg("station", "office", "10:45", 10), { load: 4 }),
    ride("he", leg("office", "hotel", "12:00", 15)),
    outing("kang", "city", "13:10", "16:40", { carWaits: true, alone: true, priority: 1 }),
    outing("gao", "south", "13:45", "17:00", { carWaits: true, alone: true, priority: 1 }),
    outing("survey", "east", "13:20", "16:20", { carWaits: true, load: 5, priority: 1 }),
    outing("luo", "south", "14:00", "17:00"),
    ride("guests home", leg("office", "station", "18:10", 10), { load: 4 }),
    ride("cui home", leg("station", "office", "18:40", 15)),
    ride("xu home", leg("office", "hotel", "18:00", 30)),
  ],
  {
    vehicles: [car("1"), car("2"), car("3", { seats: 6, tariff: { perKilometre: 200 } })],
    forHire: [car("hired", { tariff: { perKilometre: 100, perTrip: 20_000 } })],
    rules: { readyMinutes: 5, longestIdle: 90, rest: LEGAL_REST },
  },
)

/** A day on which every rule of the office may turn up. */
export function randomDay(seed: number): DispatchProblem {
  const { chance, between } = diceOf(seed)
  const place = (): string => COUNTY.places[between(0, COUNTY.places.length - 1)]
  const randomLeg = (from: string, to: string, time: number): Leg => {
    const service = between(0, 3)
    const slack = between(0, 40)
    const maxRide = chance() < 0.5 ? between(60, 240) : undefined
    if (chance() < 0.3)
      return {
        pickUp: { place: from, from: time - 120, to: time + 200, service },
        dropOff: { place: to, from: time + 60 - slack, to: time + 60, service, wish: time + 60 },
        maxRide,
      }
    return {
      pickUp: { place: from, from: time, to: time + slack, service, wish: chance() < 0.5 ? time : undefined },
      dropOff: { place: to, from: time, to: time + between(100, 400), service },
      maxRide,
    }
  }
  const requests = Array.from({ length: between(3, 10) }, (_, index): RideRequest => {
    const from = chance() < 0.6 ? "office" : place()
    const to = place()
    const time = between(420, 900)
    return {
      id: `r${index}`,
      load: between(1, 3),
      out: randomLeg(from, to, time),
      back: chance() < 0.5 ? randomLeg(to, from, time + between(70, 300)) : undefined,
      carWaits: chance() < 0.4,
      alone: chance() < 0.2,
      group: chance() < 0.2 ? "guests" : undefined,
      notWith: chance() < 0.2 ? [`r${between(0, 5)}`] : undefined,
      vehicles: chance() < 0.1 ? ["1"] : undefined,
      priority: between(0, 1),
    }
  })
  const vehicles = Array.from({ length: between(1, 3) }, (_, index) => {
    const from = between(480, 900)
    const away = chance() < 0.3 ? [{ from, to: from + between(30, 120) }] : []
    return car(String(index + 1), { seats: between(2, 6), base: chance() < 0.2 ? "hotel" : "office", away })
  })
  const rules = { readyMinutes: between(0, 10), longestIdle: chance() < 0.5 ? 60 : undefined, rest: LEGAL_REST }
  return dayOf(requests, {
    vehicles,
    rules,
    forHire: [car("hired", { tariff: { perKilometre: 100, perTrip: 20_000 } })],
  })
}

/** Veterans in a town that takes forty minutes to cross, each at an address of their own. */
export function randomRound(count: number, teams: number, days: number, seed: number): TourProblem {
  const { chance, between } = diceOf(seed)
  const points = [[20, 20], ...Array.from({ length: count }, () => [chance() * 40, chance() * 40])]
  const minutes = points.map(([x, y]) => points.map(([u, v]) => Math.ceil(Math.hypot(x - u, y - v))))
  const places = points.map((_, index) => `p${index}`)
  return {
    travel: { places, minutes, metres: minutes },
    teams: Array.from({ length: teams }, (_, team) => ({
      id: `t${team}`,
      base: "p0",
      days: Array.from({ length: days }, (_, day) => ({ day: `d${day}`, minutes: 420 })),
    })),
    stops: places.slice(1).map((place, index) => ({ id: `v${index}`, place, minutes: between(15, 25) })),
  }
}
