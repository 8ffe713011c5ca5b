import type { DispatchProblem, Placement, PromisedTrip, UnservedReason, Verdict } from "../schema"
import { legsOf, shiftedLeg, withLegs } from "./model/legs"
import { modelOf } from "./model/model"
import { roadsOf } from "./model/roads"
import { Obstacles } from "./obstacles"
import { asItStands, promisedRoutes } from "./promised"
import { Inserter } from "./search/insert"
import { dayTripsOf } from "./trips"

/**
 * Whether a request can go into a car on the day as it stands (`previous`): the day after the move, or why not. Other rides keep
 * their cars, and their times if at all possible. Without `leg`, both legs go into that car.
 */
export function judgePlacement(problem: DispatchProblem, placement: Placement): Verdict {
  const { leg, shift = 0 } = placement
  const asked = problem.requests.find(({ id }) => id === placement.request)
  const vehicle = problem.vehicles.find(({ id }) => id === placement.vehicle)
  if (!asked || !vehicle || (leg === "back" && !asked.back)) return { ok: false, why: { code: "not_found" } }
  const isMoved = (name: string): boolean => leg === undefined || name === leg
  const request = withLegs(asked, (own, name) => (isMoved(name) ? shiftedLeg(own, shift) : own))
  const roads = roadsOf(problem.travel)
  const standing = asItStands(problem, roads, asked.id)
  const withShift = (trip: PromisedTrip): PromisedTrip => ({
    ...trip,
    stops: trip.stops.map((stop) =>
      !trip.fixed && stop.request === asked.id && isMoved(stop.leg) ? { ...stop, begin: stop.begin + shift } : stop,
    ),
  })
  const requests = problem.requests.map((other) => (other === asked ? request : other))
  const model = modelOf({ ...standing, requests, previous: standing.previous?.map(withShift) }, roads)
  const job = model.jobs.find((open) => open.request === request)
  const fault = model.faults.find((wrong) => wrong.request === asked.id)
  if (!job) return { ok: false, why: fault?.reason ?? { code: "trip_fixed" } }
  const isOpen = (name: string): boolean => job.legs.some((open) => open.name === name)
  if (leg && !isOpen(leg)) return { ok: false, why: { code: "trip_fixed" } }
  const isPast =
    shift < 0 && job.legs.some((open) => isMoved(open.name) && open.leg.pickUp.to < (problem.now ?? -Infinity))
  if (isPast) return { ok: false, why: { code: "in_the_past" } }
  const ride = leg && !job.waits ? job.firstRide + job.legs.findIndex(({ name }) => name === leg) : undefined
  const routes = promisedRoutes(model, asked.id)
  const allows = (tried: number, free: number): boolean =>
    (ride !== undefined && tried !== ride) || model.shifts[free]?.vehicle === vehicle
  if (!new Inserter(routes).insert(job, allows))
    return { ok: false, why: new Obstacles(routes, dayTripsOf(routes).trips).of(job, vehicle, ride) }
  const stored = legsOf(request).every(({ name }) => isOpen(name))
    ? request
    : withLegs(request, (own, name) => (isOpen(name) ? own : (asked[name] ?? own)))
  return { ok: true, request: stored, ...dayTripsOf(routes, problem.previous) }
}

/** Why no car can take a request on the day as it stands. Null if one can, or if there is no such request to plan. */
export function whyUnserved(problem: DispatchProblem, request: string): UnservedReason | null {
  const roads = roadsOf(problem.travel)
  const model = modelOf(asItStands(problem, roads, request), roads)
  const job = model.jobs.find((open) => open.request.id === request)
  if (!job) return model.faults.find((wrong) => wrong.request === request)?.reason ?? null
  const routes = promisedRoutes(model, request)
  return new Inserter(routes).insert(job) ? null : new Obstacles(routes, dayTripsOf(routes).trips).reasonFor(job)
}
