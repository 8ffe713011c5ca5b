import { wayOf } from "./evaluate"
import type { Instance } from "./instances"

type Visit = { request: Instance["requests"][number]; kind: "pickUp" | "dropOff" }

/** Whether the stops can be timed: the graph of their differences has no negative cycle (Bellman and Ford). */
function canBeTimed(problem: Instance, car: Instance["vehicles"][number], visits: readonly Visit[]): boolean {
  const base = { place: car.place, from: car.from, to: car.to, service: 0 }
  const stops = [base, ...visits.map(({ request, kind }) => request[kind]), base]
  const zero = stops.length
  // [a, b, most]: the time of b less that of a is at most `most`.
  const edges = [[0, zero - 1, car.maxMinutes]]
  for (const [index, stop] of stops.entries()) {
    edges.push([zero, index, stop.to], [index, zero, -stop.from])
    if (index > 0)
      edges.push([index, index - 1, -stops[index - 1].service - wayOf(problem, stops[index - 1].place, stop.place)])
  }
  for (const [index, { request, kind }] of visits.entries())
    if (kind === "dropOff")
      edges.push([
        visits.findIndex((visit) => visit.request === request) + 1,
        index + 1,
        request.maxRide + request.pickUp.service,
      ])
  const times = Array<number>(zero + 1).fill(0)
  for (let pass = 0; pass <= zero + 1; pass++) {
    const broken = edges.filter(([a, b, most]) => times[b] > times[a] + most + 1e-9)
    if (broken.length === 0) return true
    for (const [a, b, most] of broken) times[b] = Math.min(times[b], times[a] + most)
  }
  return false
}

/** For each set of requests (as bits), the shortest route on which the car serves them. */
function shortestRoutes(problem: Instance, car: Instance["vehicles"][number]): Map<number, number> {
  const shortest = new Map([[0, 0]])
  const extend = (visits: Visit[], taken: number, aboard: number, load: number, place: number, cost: number): void => {
    const whole = cost + wayOf(problem, place, car.place)
    if (aboard === 0 && whole < (shortest.get(taken) ?? Infinity) && canBeTimed(problem, car, visits))
      shortest.set(taken, whole)
    for (const [index, request] of problem.requests.entries()) {
      const bit = 1 << index
      const kind = aboard & bit ? "dropOff" : "pickUp"
      if (kind === "pickUp" && (taken & bit || load + request.load > car.capacity)) continue
      const next = request[kind].place
      const seated = load + (kind === "pickUp" ? request.load : -request.load)
      extend(
        [...visits, { request, kind }],
        taken | bit,
        aboard ^ bit,
        seated,
        next,
        cost + wayOf(problem, place, next),
      )
    }
  }
  extend([], 0, 0, 0, car.place, 0)
  return shortest
}

/** The most requests that can be served, and the least cost of that, by trying every order. */
export function bruteForce(problem: Instance): { served: number; cost: number } {
  let plans = [{ taken: 0, cost: 0 }]
  for (const car of problem.vehicles) {
    const routes = [...shortestRoutes(problem, car)]
    plans = plans.flatMap(({ taken, cost }) =>
      routes
        .filter(([own]) => (own & taken) === 0)
        .map(([own, length]) => ({ taken: taken | own, cost: cost + length })),
    )
  }
  return plans
    .map(({ taken, cost }) => ({ served: taken.toString(2).replaceAll("0", "").length, cost }))
    .sort((a, b) => b.served - a.served || a.cost - b.cost)[0]
}
