// Holds results of `huiwu dispatch` against their problem. It uses nothing of the engine.
import type { Instance } from "./instances"

export type Result = {
  cost: number
  routes: readonly {
    vehicle: string | number
    leaves: number
    returns: number
    stops: readonly { request: string | number; kind: "pickUp" | "dropOff"; begin: number }[]
  }[]
  unserved: readonly { request: string | number; because: string }[]
}

export function wayOf({ points, travel }: Instance, from: number, to: number): number {
  if (travel) return travel[from][to] ?? Infinity
  return points ? Math.hypot(points[from][0] - points[to][0], points[from][1] - points[to][1]) : Infinity
}

/** Every rule that the result breaks, in words. `slack`: the minutes by which a time may be off. */
export function faultsOf(problem: Instance, result: Result, slack = 1e-6): string[] {
  const faults: string[] = []
  const demand = (holds: boolean, fault: string): void => void (holds || faults.push(fault))
  const counted: (string | number)[] = result.unserved.map(({ request }) => request)
  let cost = 0
  demand(new Set(result.routes.map(({ vehicle }) => vehicle)).size === result.routes.length, "a car has two routes")
  for (const { vehicle, leaves, returns, stops } of result.routes.filter((route) => route.stops.length > 0)) {
    const car = problem.vehicles.find(({ id }) => id === vehicle)
    if (!car) return [`${vehicle} is no car`]
    demand(leaves >= car.from - slack && returns <= car.to + slack, `${vehicle} is out beyond its hours`)
    demand(returns - leaves <= car.maxMinutes + slack, `${vehicle} is out too long`)
    const boarded = new Map<string, number>()
    let place = car.place
    let free = leaves
    let load = 0
    for (const { request, kind, begin } of stops) {
      const asked = problem.requests.find(({ id }) => id === request)
      if (!asked) return [`${request} is no request`]
      const stop = asked[kind]
      const way = wayOf(problem, place, stop.place)
      demand(begin >= free + way - slack, `${vehicle} cannot be at the ${kind} of ${request} in time`)
      demand(begin >= stop.from - slack && begin <= stop.to + slack, `the ${kind} of ${request} misses its window`)
      cost += way
      place = stop.place
      free = begin + stop.service
      load += kind === "pickUp" ? asked.load : -asked.load
      demand(load <= car.capacity, `${vehicle} is too full with ${request}`)
      if (kind === "pickUp") {
        boarded.set(asked.id, free)
        counted.push(request)
        continue
      }
      demand(
        begin - (boarded.get(asked.id) ?? NaN) <= asked.maxRide + slack,
        `${request} rides too long, or never got in`,
      )
      boarded.delete(asked.id)
    }
    cost += wayOf(problem, place, car.place)
    demand(returns >= free + wayOf(problem, place, car.place) - slack, `${vehicle} cannot be back in time`)
    demand(boarded.size === 0, `${vehicle} brings passengers home`)
  }
  for (const { id } of problem.requests)
    demand(counted.filter((request) => request === id).length === 1, `${id} is not served or unserved exactly once`)
  demand(Math.abs(cost - result.cost) <= 1e-6 * Math.max(1, cost), `the cost is ${cost}, not ${result.cost}`)
  return faults
}
