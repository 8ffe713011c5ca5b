import type { DispatchProblem, PromisedTrip, TripStop } from "../schema"
import { rideKey } from "./model/legs"
import { jobOfNode, type Model, modelOf } from "./model/model"
import type { Roads } from "./model/roads"
import { Routes } from "./search/routes"

/** The stops of the promised trips, by shift. A ride that lacks a stop, or has them in the wrong order, is left out. */
function promisedOrders(model: Model): number[][] {
  const rides = new Map(
    model.jobs.flatMap(({ request, legs, firstRide }) =>
      legs.map(({ name }, offset) => [rideKey(request.id, name), firstRide + offset] as const),
    ),
  )
  const orders = model.shifts.map((): number[] => [])
  const trips = (model.problem.previous ?? []).filter((trip) => !trip.fixed).sort((a, b) => a.leaves - b.leaves)
  const nodeOf = ({ request, leg, kind }: TripStop): number =>
    2 * (rides.get(rideKey(request, leg)) ?? -1) + (kind === "pickUp" ? 0 : 1)
  const taken = new Set<number>()
  for (const { vehicle, stops } of trips) {
    const nodes = [...new Set(stops.map(nodeOf))].filter((node) => node >= 0 && !taken.has(node))
    const whole = nodes.filter(
      (node) => nodes.includes(node & ~1) && nodes.indexOf(node & ~1) < nodes.indexOf(node | 1),
    )
    for (const node of whole) {
      const time = model.rides[node >> 1]?.promise?.pickUp ?? NaN
      const shift = model.shifts.findIndex(
        (free) => free.vehicle.id === vehicle && free.from <= time && time <= free.to,
      )
      orders[shift]?.push(node)
      taken.add(node)
    }
  }
  return orders
}

/** The routes that keep as many of the promised rides as the rules allow, each job whole or not at all. */
export function promisedRoutes(model: Model, without?: string): Routes {
  const routes = new Routes(model)
  const orders = promisedOrders(model)
  const dropped = new Set(model.jobs.filter(({ request }) => request.id === without))
  for (let before = -1; before !== dropped.size; ) {
    before = dropped.size
    for (const [shift, all] of orders.entries()) {
      const order = all.filter((node) => !dropped.has(jobOfNode(model, node)))
      if (routes.setOrder(shift, order)) continue
      routes.setOrder(shift, [])
      const kept = new Set<Model["jobs"][number]>()
      for (const job of new Set(order.map((node) => jobOfNode(model, node)))) {
        kept.add(job)
        const stops = order.filter((node) => kept.has(jobOfNode(model, node)))
        if (!routes.setOrder(shift, stops)) kept.delete(job)
      }
    }
    for (const job of model.jobs) {
      const shifts = routes.shiftOf.subarray(job.firstRide, job.firstRide + job.legs.length)
      if (shifts.includes(-1) && shifts.some((shift) => shift >= 0)) dropped.add(job)
    }
  }
  routes.commit()
  return routes
}

/**
 * The day as it stands, for changing one request in it. A trip that breaks a rule already (after a delay, say) is not this change's
 * business: it becomes fixed, less the stops of that request.
 */
export function asItStands(problem: DispatchProblem, roads: Roads, request: string): DispatchProblem {
  const asked = new Set(problem.requests.map(({ id }) => id))
  let previous: readonly PromisedTrip[] = problem.previous ?? []
  for (;;) {
    const routes = promisedRoutes(modelOf({ ...problem, previous }, roads), request)
    const served = new Set(routes.model.jobs.filter((job) => routes.serves(job)).map((job) => job.request.id))
    const isBroken = ({ fixed, stops }: PromisedTrip): boolean =>
      !fixed && stops.some((stop) => stop.request !== request && asked.has(stop.request) && !served.has(stop.request))
    if (!previous.some(isBroken)) return { ...problem, previous }
    previous = previous.map((trip) =>
      isBroken(trip) ? { ...trip, fixed: true, stops: trip.stops.filter((stop) => stop.request !== request) } : trip,
    )
  }
}
