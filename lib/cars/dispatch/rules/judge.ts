import type { DispatchProblem, UnservedReason } from "../schema"
import { modelOf } from "./model/model"
import { roadsOf } from "./model/roads"
import { Obstacles } from "./obstacles"
import { asItStands, promisedRoutes } from "./promised"
import { Inserter } from "./search/insert"
import { dayTripsOf } from "./trips"

/** Why no car can take a request on the day as it stands. Null if one can, or if there is no such request to plan. */
export function whyUnserved(problem: DispatchProblem, request: string): UnservedReason | null {
  const roads = roadsOf(problem.travel)
  const model = modelOf(asItStands(problem, roads, request), roads)
  const job = model.jobs.find((open) => open.request.id === request)
  if (!job) return model.faults.find((wrong) => wrong.request === request)?.reason ?? null
  const routes = promisedRoutes(model, request)
  return new Inserter(routes).insert(job) ? null : new Obstacles(routes, dayTripsOf(routes).trips).reasonFor(job)
}
