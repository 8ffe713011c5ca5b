import { expect, test } from "vitest"
import { startSearch } from "@/lib/cars/dispatch/rules/plan"
import { problemOf } from "@/lib/cli/dispatch/problem-file"
import { bruteForce } from "@/tests/support/dispatch/brute-force"
import { faultsOf } from "@/tests/support/dispatch/evaluate"
import { diceOf, generatedInstance, type Instance, instanceOf } from "@/tests/support/dispatch/instances"
import { solved } from "@/tests/support/dispatch/solve"
import { foreignFile, testWith } from "@/tests/support/foreign-data"

/** Few requests in a short time, with cars that differ in everything. */
function tightInstance(seed: number, count: number): Instance {
  const { chance, between } = diceOf(seed)
  const instance = generatedInstance(between(1, 3), count, seed, 40 + 20 * count)
  for (const car of instance.vehicles)
    Object.assign(car, {
      capacity: between(2, 4),
      place: between(0, 2),
      from: between(0, 30),
      maxMinutes: between(50, 40 * count),
    })
  for (const request of instance.requests) {
    Object.assign(request, { load: between(1, 3), maxRide: between(12, 45) })
    if (chance() < 0.3) for (const stop of [request.pickUp, request.dropOff]) stop.to += 40
  }
  return instance
}

test("small problems are solved as well as by trying every order", () => {
  let crowded = 0
  for (let seed = 1; seed <= 40; seed++) {
    const instance = tightInstance(seed, 4)
    const result = solved(instance, seed, { steps: 400 })
    const best = bruteForce(instance)
    expect(faultsOf(instance, result), `seed ${seed}`).toEqual([])
    expect(4 - result.unserved.length, `seed ${seed}`).toBe(best.served)
    expect(result.cost, `seed ${seed}`).toBeCloseTo(best.cost, 6)
    if (best.served < 4) crowded++
  }
  expect(crowded).toBeGreaterThan(10)
  expect(crowded).toBeLessThan(38)
})

test("plans keep every rule where ways are one-way, missing, or slower than a detour", () => {
  let served = 0
  for (let seed = 1; seed <= 30; seed++) {
    const { chance, between } = diceOf(seed)
    const { points = [], ...rest } = tightInstance(seed, 10)
    const travel = points.map((_, from) =>
      points.map((_, to) => (from !== to && chance() < 0.1 ? null : between(0, 25))),
    )
    const instance = { ...rest, travel }
    const result = solved(instance, seed, { steps: 300 })
    expect(faultsOf(instance, result), `seed ${seed}`).toEqual([])
    served += 10 - result.unserved.length
  }
  expect(served).toBeGreaterThan(100)
})

test("the same seed and steps give the same plan, and more steps a shorter one", () => {
  const instance = generatedInstance(4, 40, 1)
  const [first, again, longer] = [50, 50, 2000].map((steps) => solved(instance, 3, { steps }))
  expect(again.routes).toEqual(first.routes)
  expect(longer.unserved).toEqual([])
  expect(longer.cost).toBeLessThan(first.cost)
})

test("the evaluator notices a late stop, a lost request and a wrong cost", () => {
  const instance = generatedInstance(1, 2, 1)
  const result = solved(instance, 1, { steps: 10 })
  const [route] = result.routes
  const late = { ...route, stops: route.stops.map((stop) => ({ ...stop, begin: stop.begin + 16 })) }
  expect(faultsOf(instance, result)).toEqual([])
  expect(faultsOf(instance, { ...result, routes: [late] }).join()).toContain("misses its window")
  expect(faultsOf(instance, { ...result, routes: [] }).join()).toContain("1 is not served")
  expect(faultsOf(instance, { ...result, cost: 1 }).join()).toContain("the cost is")
})

testWith(["dial-a-ride/a2-16.txt"], "the public instance a2-16 is solved to its optimum", () => {
  const instance = instanceOf(foreignFile("dial-a-ride/a2-16.txt").toString())
  const result = solved(instance, 1, { steps: 3000 })
  expect(faultsOf(instance, result)).toEqual([])
  expect(result.cost).toBeCloseTo(294.25, 2)
})

test("after every step, failed exchanges included, the routes know the shift of each ride", () => {
  const { problem, roads } = problemOf(generatedInstance(4, 40, 2))
  const search = startSearch(problem, 1, roads)
  for (let step = 0; step < 1000; step++) {
    search.advance(1, 0)
    const orders = search.routes.orders()
    const shifts = problem.requests.map((_, ride) => orders.findIndex((order) => order.includes(2 * ride)))
    expect([...search.routes.shiftOf].join(), `step ${step}`).toBe(shifts.join())
  }
})
