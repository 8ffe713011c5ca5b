import type { DispatchPlan, DispatchProblem } from "../schema"
import { modelOf } from "./model/model"
import type { Roads } from "./model/roads"
import { Obstacles } from "./obstacles"
import { promisedRoutes } from "./promised"
import { Inserter } from "./search/insert"
import { Routes } from "./search/routes"
import { Search } from "./search/search"
import { dayTripsOf } from "./trips"

/** `steps`: how long to search. The same problem, seed and steps give the same plan on every machine. */
export type Effort = { readonly seed?: number; readonly steps?: number }

const STEPS_PER_RIDE = 10
/** The search of a large day ends when it has timed so many stops, which takes about a second. */
const MOST_EFFORT = 8_000_000
/** Steps between two changes of temperature. */
const SLICE = 10

/** A search that starts from the promised trips. The caller advances it for as long as it likes, and asks `planOf`. */
export const startSearch = (problem: DispatchProblem, seed = 1, roads?: Roads): Search =>
  new Search(promisedRoutes(modelOf(problem, roads)), seed)

/** The best plan of the search so far. The search can go on afterwards. A reason names at most `mostCars` cars. */
export function planOf(search: Search, mostCars = Infinity): DispatchPlan {
  const { model } = search.routes
  const routes = new Routes(model, search.hasPlan ? search.best.orders : search.routes.orders())
  const inserter = new Inserter(routes)
  // The search overlooks places on purpose. A reason is given only for what has none.
  const open = model.jobs.filter((job) => !routes.serves(job)).sort((a, b) => b.weight - a.weight)
  const left = open.filter((job) => !inserter.insert(job))
  const day = dayTripsOf(routes, model.problem.previous)
  const obstacles = new Obstacles(routes, day.trips)
  const rank = new Map(model.problem.requests.map(({ id }, index) => [id, index]))
  const unserved = [
    ...model.faults,
    ...left.map((job) => ({ request: job.request.id, reason: obstacles.reasonFor(job, mostCars) })),
  ]
  return { ...day, unserved: unserved.sort((a, b) => (rank.get(a.request) ?? 0) - (rank.get(b.request) ?? 0)) }
}

/** Plans a day: as many requests as possible, the promises moved as little as possible, and then the shortest distance. */
export function planDay(problem: DispatchProblem, { seed, steps }: Effort = {}): DispatchPlan {
  const search = startSearch(problem, seed)
  const { model, work } = search.routes
  const progress = (): number =>
    steps === undefined
      ? Math.max(search.steps / (STEPS_PER_RIDE * model.rides.length), work.effort / MOST_EFFORT)
      : search.steps / steps
  while (!search.hasPlan && !search.done) search.advance(1, 0)
  while (progress() < 1 && !search.done) search.advance(SLICE, progress())
  return planOf(search)
}
