import type { DispatchProblem, DispatchRules, RideRequest } from "../../schema"
import { type Job, type Jobs, jobsOf, type OpenLeg } from "./jobs"
import { directMinutes } from "./legs"
import { type Roads, roadsOf } from "./roads"
import { type Shift, shiftsOf } from "./shifts"

/** Ride r has the pick-up node 2r and the drop-off node 2r + 1. After these, each shift has a node for its base. */
type Nodes = {
  readonly place: Int32Array
  readonly from: Float64Array
  readonly to: Float64Array
  readonly service: Float64Array
  /** How many get in; below zero, how many get out. */
  readonly load: Float64Array
  /** When the stop is likely to be made. */
  readonly expected: Float64Array
  /** The promised and the wished time, or NaN. */
  readonly promised: Float64Array
  readonly wished: Float64Array
}

/** A problem in the form that the search reads. */
export type Model = Nodes &
  Jobs & {
    /** What it was made from. */
    readonly problem: DispatchProblem
    readonly roads: Roads
    readonly shifts: readonly Shift[]
    readonly rides: readonly OpenLeg[]
    readonly jobOfRide: Int32Array
    /** For each ride, the most minutes between the beginnings of its two stops. */
    readonly span: Float64Array
    /** The least minutes between them. */
    readonly direct: Float64Array
    readonly rules: DispatchRules
    /** Whether some passengers may not share a car. */
    readonly keepsApart: boolean
    /** Whether anything counts beyond seats, windows, longest rides and distance. */
    readonly hasOfficeRules: boolean
  }

export const jobOfNode = (model: Model, node: number): Job => model.jobs[model.jobOfRide[node >> 1] as number] as Job

export const baseNode = (model: Model, shift: number): number => 2 * model.rides.length + shift

export function mayShare(a: RideRequest, b: RideRequest): boolean {
  if (a.alsoWith?.includes(b.id) || b.alsoWith?.includes(a.id)) return true
  return !a.alone && !b.alone && a.group === b.group && !a.notWith?.includes(b.id) && !b.notWith?.includes(a.id)
}

const within = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value))

/** Writes the two nodes of a ride, and returns its span. The longest ride narrows each window by the other. */
function putRide(nodes: Nodes, roads: Roads, ride: number, { leg, promise }: OpenLeg, load: number): number {
  const { pickUp, dropOff } = leg
  const span = (pickUp.service ?? 0) + (leg.maxRide ?? Infinity)
  const direct = directMinutes(roads, leg)
  const first = 2 * ride
  for (const [side, stop] of [pickUp, dropOff].entries()) {
    nodes.place[first + side] = roads.indexOf(stop.place)
    nodes.from[first + side] = side === 0 ? Math.max(stop.from, dropOff.from - span) : stop.from
    nodes.to[first + side] = side === 0 ? stop.to : Math.min(stop.to, pickUp.to + span)
    nodes.service[first + side] = stop.service ?? 0
    nodes.load[first + side] = side === 0 ? load : -load
  }
  const latest = Math.min(pickUp.to, dropOff.to - direct)
  // A promise outside the window is void: the request has moved since, and only its car is worth keeping.
  if (promise && promise.pickUp >= (nodes.from[first] as number) && promise.pickUp <= latest)
    nodes.promised[first] = promise.pickUp
  else {
    nodes.wished[first] = pickUp.wish ?? NaN
    nodes.wished[first + 1] = dropOff.wish ?? NaN
  }
  const promised = nodes.promised[first] as number
  const likely = Number.isNaN(promised) ? (pickUp.wish ?? (dropOff.wish ?? dropOff.from) - direct) : promised
  const start = within(likely, pickUp.from, latest)
  nodes.expected[first] = start
  nodes.expected[first + 1] = Math.max(dropOff.from, start + direct)
  return span
}

export function modelOf(problem: DispatchProblem, roads: Roads = roadsOf(problem.travel)): Model {
  const { jobs, faults } = jobsOf(roads, problem)
  const shifts = shiftsOf(roads, problem)
  const rides = jobs.flatMap(({ legs }) => legs)
  const size = 2 * rides.length + shifts.length
  const nodes: Nodes = {
    place: new Int32Array(size),
    from: new Float64Array(size),
    to: new Float64Array(size),
    service: new Float64Array(size),
    load: new Float64Array(size),
    expected: new Float64Array(size),
    promised: new Float64Array(size).fill(NaN),
    wished: new Float64Array(size).fill(NaN),
  }
  const jobOfRide = new Int32Array(rides.length)
  const span = new Float64Array(rides.length)
  for (const [index, { legs, firstRide, request }] of jobs.entries())
    for (const [offset, leg] of legs.entries()) {
      jobOfRide[firstRide + offset] = index
      span[firstRide + offset] = putRide(nodes, roads, firstRide + offset, leg, request.load)
    }
  for (const [index, shift] of shifts.entries()) {
    const node = 2 * rides.length + index
    nodes.place[node] = roads.indexOf(shift.vehicle.base)
    nodes.from[node] = shift.from
    nodes.to[node] = shift.to
  }
  const direct = Float64Array.from(rides, ({ leg }) => directMinutes(roads, leg))
  const rules = problem.rules ?? {}
  const keepsApart = jobs.some(({ request }) => request.alone || request.group !== undefined || request.notWith?.length)
  const hasOfficeRules =
    keepsApart ||
    problem.now !== undefined ||
    Object.values(rules).some((rule) => rule !== undefined) ||
    shifts.some(({ vehicle }) => vehicle.lastResort) ||
    jobs.some(({ request }) => request.back || request.vehicles) ||
    rides.some(({ promise }) => promise) ||
    nodes.wished.some((wish) => !Number.isNaN(wish))
  return {
    ...nodes,
    jobs,
    faults,
    problem,
    roads,
    shifts,
    rides,
    jobOfRide,
    span,
    direct,
    rules,
    keepsApart,
    hasOfficeRules,
  }
}
