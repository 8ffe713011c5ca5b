import type { Interval } from "@/lib/kernel/interval"
import type { Obstacle, PromisedTrip, RideRequest, UnservedReason, Vehicle } from "../schema"
import type { Job } from "./model/jobs"
import { jobOfNode, type Model, mayShare } from "./model/model"
import { minutesBetween } from "./model/roads"
import { shiftsOf } from "./model/shifts"
import { Inserter } from "./search/insert"
import type { Route } from "./search/route"
import { type Orders, Routes } from "./search/routes"

type Rule = "may_not_share" | "needs_rest" | "full" | "ride_too_long" | "car_waits"

/** The model without one rule, or null where that rule is not in force. */
const WITHOUT: Record<Rule, (model: Model) => Model | null> = {
  may_not_share: (model) => (model.keepsApart ? { ...model, keepsApart: false } : null),
  needs_rest: (model) => (model.rules.rest ? { ...model, rules: { ...model.rules, rest: undefined } } : null),
  full: (model) => ({ ...model, shifts: model.shifts.map((shift) => ({ ...shift, seats: Infinity })) }),
  car_waits: (model) =>
    model.jobs.some(({ waits }) => waits)
      ? { ...model, jobs: model.jobs.map((job) => ({ ...job, waits: false })) }
      : null,
  // Not without any limit: a passenger who stays in the car for hours would make room for anything.
  ride_too_long: (model) => {
    const stops = model.rides.flatMap(({ leg }) => [leg.pickUp, leg.dropOff])
    return {
      ...model,
      span: model.span.map((span) => 1.5 * span),
      from: model.from.map((from, node) => stops[node]?.from ?? from),
      to: model.to.map((to, node) => stops[node]?.to ?? to),
    }
  },
}
const RULES = Object.keys(WITHOUT) as Rule[]

/** The cars without any trip, the fixed ones included. */
function withoutTrips(model: Model): Model {
  const shifts = shiftsOf(model.roads, { ...model.problem, previous: [] })
  const stops = 2 * model.rides.length
  const extended = <T extends Float64Array | Int32Array>(own: T, longer: T, values: readonly number[]): T => {
    longer.set(own.subarray(0, stops))
    longer.set(values, stops)
    return longer
  }
  const floats = (own: Float64Array, values: readonly number[]): Float64Array =>
    extended(own, new Float64Array(stops + shifts.length), values)
  const bases = shifts.map(({ vehicle }) => model.roads.indexOf(vehicle.base))
  const never = shifts.map(() => NaN)
  return {
    ...model,
    shifts,
    place: extended(model.place, new Int32Array(stops + shifts.length), bases),
    from: floats(
      model.from,
      shifts.map(({ from }) => from),
    ),
    to: floats(
      model.to,
      shifts.map(({ to }) => to),
    ),
    service: floats(model.service, []),
    load: floats(model.load, []),
    promised: floats(model.promised, never),
    wished: floats(model.wished, never),
  }
}

/** The requests that are in the car with the job at some time, or that it waits for meanwhile. */
function metBy(routes: Routes, job: Job): RideRequest[] {
  const met = new Set<RideRequest>()
  for (const shift of new Set(routes.shiftOf.subarray(job.firstRide, job.firstRide + job.legs.length))) {
    const { nodes, size } = routes.routes[shift] as Route
    const aboard = new Set<RideRequest>()
    for (const node of nodes.subarray(1, size - 1)) {
      const { request } = jobOfNode(routes.model, node)
      if (node & 1) aboard.delete(request)
      else aboard.add(request)
      if (aboard.has(job.request)) for (const other of aboard) met.add(other)
    }
  }
  return [...met].filter((other) => other !== job.request)
}

/** For each request of a trip, the time from its first stop to its last. The drives from and to the base count with those stops. */
function spansOf({ leaves, returns, stops }: PromisedTrip): (Interval & { readonly request: string })[] {
  const spans = new Map<string, Interval>()
  for (const [index, { request, begin }] of stops.entries())
    spans.set(request, {
      from: spans.get(request)?.from ?? (index === 0 ? leaves : begin),
      to: index === stops.length - 1 ? returns : begin,
    })
  return [...spans].map(([request, span]) => ({ request, ...span }))
}

/** Tells why cars cannot take jobs that the routes do not serve. It lifts one rule at a time, and names the one that helps. */
export class Obstacles {
  private readonly trials = new Map<string, Routes | null>()

  constructor(
    private readonly routes: Routes,
    private readonly trips: readonly PromisedTrip[],
  ) {}

  reasonFor(job: Job, mostCars = Infinity): UnservedReason {
    const vehicles = this.routes.model.problem.vehicles.slice(0, mostCars)
    return { code: "no_car", cars: vehicles.map((car) => ({ vehicle: car.id, obstacle: this.of(job, car) })) }
  }

  private of(job: Job, vehicle: Vehicle): Obstacle {
    const { model } = this.routes
    const { request } = job
    if (request.vehicles && !request.vehicles.includes(vehicle.id)) return { code: "not_allowed" }
    if (request.load > vehicle.seats) return { code: "too_few_seats", load: request.load, seats: vehicle.seats }
    const fits = (name: string, make: () => Routes | null): RideRequest[] | null => {
      if (!this.trials.has(name)) this.trials.set(name, make())
      const trial = this.trials.get(name)
      if (!trial) return null
      const own = trial.model.jobs[model.jobOfRide[job.firstRide] as number] as Job
      const allows = (_ride: number, shift: number): boolean => trial.model.shifts[shift]?.vehicle === vehicle
      const met = new Inserter(trial).insert(own, allows) ? metBy(trial, own) : null
      trial.rollBack()
      return met
    }
    const lifted = (rule: Rule, from: Model, orders: Orders): Routes | null => {
      const without = WITHOUT[rule](from)
      return without && new Routes(without, orders)
    }
    if (!fits("alone", () => new Routes(withoutTrips(model)))) {
      if (fits("alone, no rest", () => lifted("needs_rest", withoutTrips(model), []))) return { code: "needs_rest" }
      return { code: this.isOnDuty(job, vehicle) ? "out_of_reach" : "off_duty" }
    }
    const busy = this.busyWith(job, vehicle)
    for (const rule of RULES) {
      const met = fits(rule, () => lifted(rule, model, this.routes.orders()))
      if (!met) continue
      if (rule === "needs_rest") return { code: rule }
      const awaited = model.jobs.filter((other) => other.waits && busy.requests.includes(other.request.id))
      const causes = rule === "may_not_share" ? met.filter((other) => !mayShare(request, other)) : met
      const requests = (rule === "car_waits" ? awaited.map((other) => other.request) : causes).map(({ id }) => id)
      if (requests.length > 0) return { code: rule, requests }
    }
    return busy
  }

  /** Whether the car is on duty during each of the job's rides. */
  private isOnDuty({ legs, firstRide }: Job, vehicle: Vehicle): boolean {
    const { expected, roads, problem } = this.routes.model
    const hours = shiftsOf(roads, { ...problem, vehicles: [vehicle], previous: [] })
    return legs.every((_, offset) => {
      const node = 2 * (firstRide + offset)
      return hours.some(({ from, to }) => from <= (expected[node] as number) && (expected[node + 1] as number) <= to)
    })
  }

  /** The car's rides nearest to the time that the job would need it. */
  private busyWith({ legs, firstRide, waits }: Job, vehicle: Vehicle): Obstacle & { readonly code: "busy" } {
    const { expected, roads } = this.routes.model
    const needed = legs.map(({ leg }, offset) => ({
      from: (expected[2 * (firstRide + offset)] as number) - minutesBetween(roads, vehicle.base, leg.pickUp.place),
      to:
        (expected[2 * (firstRide + (waits ? 1 : offset)) + 1] as number) +
        minutesBetween(roads, leg.dropOff.place, vehicle.base),
    }))
    const distance = (span: Interval): number =>
      Math.min(...needed.map(({ from, to }) => Math.max(0, span.from - to, from - span.to)))
    const spans = this.trips.filter((trip) => trip.vehicle === vehicle.id).flatMap(spansOf)
    const nearest = Math.min(...spans.map(distance))
    const met = spans.filter((span) => distance(span) <= nearest)
    return {
      code: "busy",
      requests: met.map(({ request }) => request).filter((id, index, all) => all.indexOf(id) === index),
      from: Math.min(vehicle.to, ...met.map(({ from }) => from)),
      to: Math.max(vehicle.from, ...met.map(({ to }) => to)),
    }
  }
}
