import type { Vehicle } from "../../schema"
import type { OpenLeg } from "../model/jobs"
import { jobOfNode, type Model } from "../model/model"
import type { Shift } from "../model/shifts"
import { keepsCompany } from "./company"
import { addRests, needsRest } from "./rests"
import { TOLERANCE } from "./timeline"
import type { Workspace } from "./workspace"

/** What each weighs against distance, in metres. A moved promise weighs more than any day's driving could save. */
const WEIGHTS = {
  movedPromise: 4_000_000,
  movedMinute: 50_000,
  otherCar: 3_000_000,
  lastResort: 1_000_000,
  /** A minute by which a promised ride arrives later. */
  lateMinute: 2000,
  minuteFromWish: 200,
  /** A minute in the car beyond the direct drive, and one beyond `FAIR_DETOUR`. */
  detourMinute: 20,
  longDetourMinute: 1000,
} as const
const FAIR_DETOUR = 30

/** Whether an empty car passes its base between two stops: it is there anyway, or it would stand idle for too long. */
function goesHome({ model, nodes, early }: Workspace, position: number, whenIdle: boolean): boolean {
  const { minutes, size } = model.roads
  const last = nodes[position - 1] as number
  const next = nodes[position] as number
  const base = model.place[nodes[0] as number] as number
  const from = model.place[last] as number
  const to = model.place[next] as number
  if (from === base || to === base) return minutes[base * size + base] === 0
  if (!whenIdle) return false
  const { longestIdle = Infinity, readyMinutes = 0 } = model.rules
  const free = Math.max(early[position - 1] as number, model.expected[last] as number) + (model.service[last] as number)
  const time = Math.max(early[position] as number, model.expected[next] as number) - free
  const detour = (minutes[from * size + base] as number) + (minutes[base * size + to] as number) + readyMinutes
  return time - (minutes[from * size + to] as number) > longestIdle && time >= detour
}

function addPoint(work: Workspace, node: number): number {
  const { line, model } = work
  const point = line.size++
  line.node[point] = node
  line.from[point] = model.from[node] as number
  line.to[point] = model.to[node] as number
  work.rests[point] = 0
  if (point === 0) return point
  const last = line.node[point - 1] as number
  const way = (model.place[last] as number) * model.roads.size + (model.place[node] as number)
  work.drive[point] = model.roads.minutes[way] as number
  work.distance += model.roads.metres[way] as number
  line.gap[point] = (model.service[last] as number) + (work.drive[point] as number)
  return point
}

/** An empty car is ready some minutes ahead, and none sets out before now, unless it was promised so. */
function addPickUp(work: Workspace, shift: Shift, node: number, isEmpty: boolean): void {
  const { line, model } = work
  const point = addPoint(work, node)
  work.boarded[node >> 1] = point
  const comesFromElsewhere = model.place[line.node[point - 1] as number] !== model.place[node]
  const ready = isEmpty && comesFromElsewhere ? (model.rules.readyMinutes ?? 0) : 0
  line.gap[point] = (line.gap[point] as number) + ready
  const { promise } = model.rides[node >> 1] as OpenLeg
  const reached = (model.problem.now ?? -Infinity) + (work.drive[point] as number) + ready
  const soonest = promise?.vehicle === shift.vehicle.id ? Math.min(reached, promise.pickUp) : reached
  line.from[point] = Math.max(line.from[point] as number, soonest)
}

/** Lays the route out on the timeline, with a point for each return to the base. */
function layOut(work: Workspace, shift: Shift, size: number, whenIdle: boolean): void {
  const { line, model, nodes } = work
  const base = nodes[0] as number
  let aboard = 0
  let awaited = 0
  work.effort += size
  line.size = 0
  line.limits = 0
  work.distance = 0
  addPoint(work, base)
  for (let position = 1; position < size - 1; position++) {
    const node = nodes[position] as number
    const { waits, firstRide } = jobOfNode(model, node)
    if (node & 1) {
      line.limit(work.boarded[node >> 1] as number, addPoint(work, node), model.span[node >> 1] as number)
      aboard--
      if (waits && node >> 1 === firstRide && model.jobOfRide[firstRide] !== work.halfPlaced) awaited++
      continue
    }
    if (position > 1 && aboard + awaited === 0 && goesHome(work, position, whenIdle)) addPoint(work, base)
    addPickUp(work, shift, node, aboard++ === 0)
    if (waits && node >> 1 !== firstRide) awaited--
  }
  line.limit(0, addPoint(work, base), shift.maxMinutes)
}

/** Pins the points that have a target as near to it as all allow. Where all targets can be met, they are. */
function pin({ line, times, spare }: Workspace, targets: Float64Array): void {
  let found = false
  for (let point = 1; point < line.size - 1; point++) {
    const target = targets[line.node[point] as number] as number
    if (Number.isNaN(target)) continue
    if (!found) line.latest(spare)
    found = true
    line.from[point] = Math.max(line.from[point] as number, Math.min(target, spare[point] as number))
  }
  if (!found) return
  line.earliest(times)
  for (let point = 1; point < line.size - 1; point++)
    if (!Number.isNaN(targets[line.node[point] as number])) line.to[point] = times[point] as number
}

/** Keeps the arrivals of `times`, and lets the car leave and pick up as late as these allow. */
function leaveLate({ line, times }: Workspace): void {
  const base = line.node[0]
  for (let point = 1; point < line.size; point++) {
    const node = line.node[point] as number
    if (point === line.size - 1 || (node !== base && node & 1)) line.to[point] = times[point] as number
  }
  line.latest(times)
  // Subtracting fractions can end a hair before a window opens.
  for (let point = 0; point < line.size; point++)
    times[point] = Math.max(times[point] as number, line.from[point] as number)
}

/** Finds the times that keep promises first and wishes next. False if the timeline has no solution. */
function settle(work: Workspace): boolean {
  if (!work.line.earliest(work.times)) return false
  pin(work, work.model.promised)
  pin(work, work.model.wished)
  leaveLate(work)
  return true
}

function schedule(work: Workspace, shift: Shift, size: number, whenIdle: boolean): boolean {
  const { rest } = work.model.rules
  layOut(work, shift, size, whenIdle)
  if (!settle(work)) return false
  if (!rest || !needsRest(work, shift, rest)) return true
  layOut(work, shift, size, whenIdle)
  addRests(work, shift, rest)
  return settle(work)
}

/** What it costs that this car takes the ride. */
export function carPenalty(model: Model, ride: number, vehicle: Vehicle): number {
  const { promise } = model.rides[ride] as OpenLeg
  return (
    (promise && promise.vehicle !== vehicle.id ? WEIGHTS.otherCar : 0) + (vehicle.lastResort ? WEIGHTS.lastResort : 0)
  )
}

/** What it costs at least that a stop is made between these times. */
export function timePenalty(model: Model, node: number, from: number, to: number): number {
  const moved = Math.max(from - (model.promised[node] as number), (model.promised[node] as number) - to)
  if (moved > TOLERANCE) return WEIGHTS.movedPromise + WEIGHTS.movedMinute * moved
  const missed = Math.max(from - (model.wished[node] as number), (model.wished[node] as number) - to)
  return missed > TOLERANCE ? WEIGHTS.minuteFromWish * missed : 0
}

function penaltyOf({ line, times, model, boarded }: Workspace, { vehicle }: Shift): number {
  let sum = 0
  for (let point = 1; point < line.size - 1; point++) {
    const node = line.node[point] as number
    if (node === line.node[0]) continue
    sum += timePenalty(model, node, times[point] as number, times[point] as number)
    if (node & 1) {
      const { promise } = model.rides[node >> 1] as OpenLeg
      if (promise && !Number.isNaN(model.promised[node - 1]))
        sum += WEIGHTS.lateMinute * Math.max(0, (times[point] as number) - promise.dropOff)
      const ridden = (times[point] as number) - (times[boarded[node >> 1] as number] as number)
      const detour = Math.max(0, ridden - (model.direct[node >> 1] as number))
      sum += WEIGHTS.detourMinute * detour + WEIGHTS.longDetourMinute * Math.max(0, detour - FAIR_DETOUR)
    } else sum += carPenalty(model, node >> 1, vehicle)
  }
  return sum
}

/**
 * The cost of a route that `fits`, under the office's rules: its distance and its penalties, or Infinity if it breaks a rule. The
 * timeline and `times` are left as the route would be driven.
 */
export function officeCost(work: Workspace, shiftIndex: number, size: number): number {
  const shift = work.model.shifts[shiftIndex] as Shift
  if (!keepsCompany(work, shift.vehicle.id, size)) return Infinity
  const mayIdle = work.model.rules.longestIdle !== undefined
  const direct = work.distance
  if (schedule(work, shift, size, mayIdle)) {
    const cost = work.distance + penaltyOf(work, shift)
    // Driving home in between is never worth a promise.
    if (!mayIdle || work.distance === direct || cost - work.distance < WEIGHTS.movedPromise) return cost
    if (schedule(work, shift, size, false) && work.distance + penaltyOf(work, shift) < cost - WEIGHTS.movedPromise / 2)
      return work.distance + penaltyOf(work, shift)
    schedule(work, shift, size, true)
    return cost
  }
  return mayIdle && schedule(work, shift, size, false) ? work.distance + penaltyOf(work, shift) : Infinity
}
