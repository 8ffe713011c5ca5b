import {
  type DispatchProblem,
  type Leg as EngineLeg,
  type Vehicle as EngineVehicle,
  LEGAL_REST,
  type PromisedTrip,
  type RideRequest,
  type Tariff,
} from "@/lib/cars/dispatch/schema"
import { DAY } from "@/lib/kernel/day-minutes"
import { type Interval, overlaps, uncovered } from "@/lib/kernel/interval"
import type { Refusal } from "@/lib/kernel/outcome"
import type { Driver, Vehicle } from "../schema/fleet"
import type { CarRequest } from "../schema/request"
import { type CarPlan, OUTAGE, type RideKey, type Trip } from "../schema/trip"
import { approvalLacking } from "./approval"
import { driverUnfit, vehicleUnfit } from "./fitness"
import { placeWithoutDrive } from "./judge"
import { type Loan, loansFor, needOf } from "./loans"
import { minutesAt } from "./needs"
import { hasBegun, standingOf } from "./precedence"
import {
  dayIn,
  hasStarted,
  isRide,
  pickUpsOf,
  type Ride,
  rideOf,
  ridesWith,
  seatsOf,
  sharingClass,
  stopsOf,
  strandedAt,
  tripOf,
  tripsWith,
  unservedOn,
} from "./rides"
import { driveIn, drivesOf } from "./roads"
import { withWaysBack } from "./way-back"

// Between the plan of the office and the search of lib/cars/dispatch.

/** Stands for a car that could be hired, while the fleet has none that is free. */
export const CAR_TO_HIRE = "hire"
/** An empty car that would stand for longer drives back to the base. */
const LONGEST_IDLE = 60
/** Riders whose time has just passed still wait, for so many minutes. They are fetched as soon as can be. */
const STILL_WAITING = 120

/** What trips cost, by the id of the vehicle or for CAR_TO_HIRE. */
export type Tariffs = Readonly<Record<string, Tariff>>

/** A problem, and what is needed to read its answers. */
export type Posed = {
  readonly problem: DispatchProblem
  readonly driverIds: ReadonlyMap<string, string>
  /** The rides that the search may place, by request: the first is its "out". */
  readonly rides: ReadonlyMap<string, readonly Ride[]>
  readonly movable: readonly Trip[]
  /** The ids of the vehicles that go only while another one's driver is free. */
  readonly withoutOwnDriver: readonly string[]
}

/** Why the search is not even asked for a ride: a place without travel times, or approval that no vehicle goes without. */
export function whyNotPosed(plan: CarPlan, { request, wanted }: Ride): Refusal | null {
  const lacking = plan.vehicles.map((vehicle) => approvalLacking(plan, request, { ...vehicle, hired: false }, wanted))
  return placeWithoutDrive(plan, request.id) ?? (lacking.every(Boolean) ? (lacking[0] ?? null) : null)
}

/** The rides of an ISO day that automatic dispatch tries to serve. */
export const ridesToDispatch = (plan: CarPlan, day: string): Ride[] =>
  unservedOn(plan, day).filter((ride) => !whyNotPosed(plan, ride))

/**
 * One driver for each vehicle that may go: its usual one, unless a driver without a vehicle is away for less of the time. A party that
 * is too large for all of these gets a vehicle that has no driver, on loan.
 */
function crewsOf(plan: CarPlan, span: Interval, rides: readonly Ride[]): { crews: [Vehicle, Driver][]; loans: Loan[] } {
  const day = dayIn(plan, span.to - 1)
  const minutesOut = (subjectId: string): number =>
    plan.holds
      .filter((hold) => hold.subjectId === subjectId && hold.cause === OUTAGE && overlaps(hold, span))
      .reduce((sum, { from, to }) => sum + Math.min(to, span.to) - Math.max(from, span.from), 0)
  // An outage for the rest of a day is entered as ending at 23:59.
  const isEverFree = (subjectId: string): boolean => minutesOut(subjectId) < Math.max(1, span.to - span.from - 1)
  const fit = plan.vehicles.filter((vehicle) => !vehicleUnfit(vehicle, day) && isEverFree(vehicle.id))
  const crews: [Vehicle, Driver][] = []
  for (const vehicle of fit) {
    const isOwn = ({ id }: Driver): number => Number(id === vehicle.driverId)
    const [driver] = plan.drivers
      .filter((other) => isOwn(other) || !(other.hired || fit.some(({ driverId }) => driverId === other.id)))
      .filter((other) => !driverUnfit(other, vehicle, day) && !crews.some(([, taken]) => taken === other))
      .sort((a, b) => minutesOut(a.id) - minutesOut(b.id) || isOwn(b) - isOwn(a))
    if (driver) crews.push([vehicle, driver])
  }
  const owned = fit.filter(({ hired }) => !hired)
  const driven = owned.filter((vehicle) => crews.some(([own, driver]) => own === vehicle && isEverFree(driver.id)))
  const needs = rides
    .filter(({ request }) => driven.every(({ seats }) => seats < seatsOf(request)))
    .map((ride) => {
      const [first = ride, last = first] = ridesWith(plan, ride)
      return needOf(plan, seatsOf(ride.request), legOf(plan, first), legOf(plan, last))
    })
  const loans = loansFor(
    plan,
    owned.filter((vehicle) => !driven.includes(vehicle)),
    needs,
  )
  return { crews: crews.filter(([own]) => !loans.some(({ vehicle }) => vehicle === own)), loans }
}

/** The windows of a ride. They hold what was promised, even where the dispatcher went beyond the rule. */
function legOf(plan: CarPlan, ride: Ride): EngineLeg {
  const trip = tripOf(plan.trips, ride)
  const promised = trip && stopsOf(trip, ride)
  const soonest = plan.now + (driveIn(plan, plan.rule.baseId, ride.fromId)?.minutes ?? 0)
  const isOverdue = !promised && ride.latest < soonest && ride.wanted > plan.now - STILL_WAITING
  const wish = promised?.pickUp.at ?? (isOverdue ? soonest : ride.wanted)
  const from = Math.min(ride.earliest, wish)
  const to = Math.max(ride.latest, isOverdue ? wish + plan.rule.lateMinutes : wish)
  const due = ride.due === null || isOverdue ? to + DAY : Math.max(ride.due, promised?.dropOff.at ?? 0)
  const service = minutesAt(ride.request, { ...ride, kind: "PICK_UP" })
  return {
    pickUp: { place: ride.fromId, from, to, wish, service },
    dropOff: { place: ride.toId, from, to: due, service: minutesAt(ride.request, { ...ride, kind: "DROP_OFF" }) },
    maxRide: Math.max(ride.longest, promised ? promised.dropOff.at - promised.pickUp.at : 0) - service,
  }
}

/** The requests whose riders get in at the same place a little earlier or later: sharing, one party would sit in a standing car. */
function outOfStep({ rule }: CarPlan, { id, out, back }: RideRequest, all: readonly RideRequest[]): string[] {
  const misses = (first?: EngineLeg, second?: EngineLeg): boolean => {
    if (!first || first.pickUp.place !== second?.pickUp.place) return false
    const gap = Math.max(first.pickUp.from - second.pickUp.to, second.pickUp.from - first.pickUp.to)
    return gap > 0 && gap <= rule.detourMinutes
  }
  return all
    .filter((other) => other.id !== id && [out, back].some((leg) => misses(leg, other.out) || misses(leg, other.back)))
    .map((other) => other.id)
}

function rideRequestOf(plan: CarPlan, request: CarRequest, [first, second]: readonly Ride[]): RideRequest[] {
  if (!first) return []
  const trips = plan.trips.filter(({ stops }) =>
    stops.some(({ requestId, brokenOff }) => requestId === request.id && !brokenOff),
  )
  // A hired vehicle that lacks only the approval of hiring is still a way out.
  const allowed = plan.vehicles.filter(
    (vehicle) => !approvalLacking(plan, request, { ...vehicle, hired: false }, first.wanted),
  )
  return [
    {
      id: request.id,
      load: seatsOf(request),
      standing: standingOf(plan, request),
      begun: hasBegun(plan, request.id),
      out: legOf(plan, first),
      back: second && legOf(plan, second),
      carWaits: request.shape === "WAIT" && second !== undefined && trips.length < 2,
      alone: request.alone,
      group: sharingClass({ ...request, alone: false }),
      alsoWith: tripsWith(plan.trips, request.id)
        .flatMap(pickUpsOf)
        .map(({ requestId }) => requestId),
      vehicles: [...allowed.map(({ id }) => id), ...trips.map(({ vehicleId }) => vehicleId), CAR_TO_HIRE],
    },
  ]
}

/**
 * The trip has the way back of somebody who is stranded, and leaves too late to be in the way of their relief. It stays as it is,
 * because the search serves both ways of a request or neither.
 */
function bringsBack(plan: CarPlan, trip: Trip, ride: Ride): boolean {
  if (!strandedAt(plan, ride) || !trip.stops.some(isRide({ requestId: ride.requestId, leg: "BACK" }))) return false
  const relief = drivesOf(plan, [{ placeId: ride.fromId }, { placeId: ride.toId }])
  return trip.from >= relief.reduce((until, drive) => until + (drive?.minutes ?? 0), plan.now)
}

/**
 * The problem of giving these rides a car within a span of time. Trips that have not begun and are not `pinned` may give way, as little as possible.
 * `patience`: these riders wait so many minutes longer than the office's rule allows.
 */
export function poseProblem(
  stored: CarPlan,
  span: Interval,
  wanted: readonly RideKey[],
  {
    tariffs = {},
    pinned = [],
    patience = 0,
  }: { tariffs?: Tariffs; pinned?: readonly string[]; patience?: number } = {},
): Posed {
  const plan = withWaysBack(stored)
  const unserved = wanted.flatMap((key) => ridesWith(plan, key)).filter((ride) => !tripOf(plan.trips, ride))
  const ahead = { from: Math.min(Math.max(span.from, plan.now), span.to - 1), to: span.to }
  const { crews, loans } = crewsOf(plan, ahead, unserved)
  const driverIds = new Map(crews.map(([vehicle, driver]) => [vehicle.id, driver.id]))
  for (const { vehicle, driver } of loans) if (driver) driverIds.set(vehicle.id, driver.id)
  const owned = crews.map(([vehicle]) => vehicle).filter(({ hired }) => !hired)
  const movable = plan.trips.filter(
    (trip) =>
      !hasStarted(trip, plan.now) &&
      !pinned.includes(trip.id) &&
      !unserved.some((ride) => bringsBack(plan, trip, ride)) &&
      overlaps(trip, span) &&
      owned.some(({ id }) => id === trip.vehicleId && driverIds.get(id) === trip.driverId),
  )
  const open: RideKey[] = [...unserved, ...movable.flatMap(pickUpsOf)]
  const rides = new Map(
    plan.requests.map(({ id: requestId }) => [
      requestId,
      (["OUT", "BACK"] as const)
        .filter((leg) => open.some(isRide({ requestId, leg })))
        .map((leg) => rideOf(plan, { requestId, leg }))
        .map((ride) => (unserved.some(isRide(ride)) ? { ...ride, latest: ride.latest + patience } : ride)),
    ]),
  )
  const times = [
    ...[...rides.values()].flat().map((ride) => ride.wanted),
    ...movable.flatMap(({ from, to }) => [from, to]),
  ]
  const duty = {
    base: plan.rule.baseId ?? "",
    from: Math.min(span.from, ...times) - DAY / 4,
    to: Math.max(span.to, ...times) + DAY / 4,
  }
  const carOf = ({ id, seats }: Vehicle): EngineVehicle => ({
    ...duty,
    id,
    seats,
    tariff: tariffs[id],
    away: [
      ...plan.holds
        .filter(({ subjectId }) => subjectId === id || subjectId === driverIds.get(id))
        .filter(({ causeId }) => !movable.some((trip) => trip.id === causeId))
        .map(({ from, to }) => ({ from, to })),
      ...loans.flatMap(({ vehicle, driver, times: lent }) =>
        vehicle.id === id ? uncovered(duty, lent) : driver && driver.id === driverIds.get(id) ? lent : [],
      ),
    ],
  })
  const requests = plan.requests.flatMap((request) => rideRequestOf(plan, request, rides.get(request.id) ?? []))
  const hired = crews.filter(([vehicle]) => vehicle.hired).map(([vehicle]) => carOf(vehicle))
  const seats = Math.max(1, ...requests.map(({ load }) => load))
  const previous = movable.map(
    ({ vehicleId, from, to, stops }): PromisedTrip => ({
      vehicle: vehicleId,
      leaves: from,
      returns: to,
      stops: stops.map(({ requestId, leg, kind, placeId, at }) => ({
        request: requestId,
        leg: rides.get(requestId)?.[0]?.leg === leg ? "out" : "back",
        kind: kind === "PICK_UP" ? "pickUp" : "dropOff",
        place: placeId,
        begin: at,
      })),
    }),
  )
  const problem: DispatchProblem = {
    travel: plan.travel,
    vehicles: [...owned, ...loans.map(({ vehicle }) => vehicle)].map(carOf),
    requests: requests.map((request) => ({ ...request, notWith: outOfStep(plan, request, requests) })),
    rules: { rest: LEGAL_REST, longestIdle: LONGEST_IDLE },
    previous,
    now: plan.now,
    forHire: hired.length > 0 ? hired : [{ ...duty, id: CAR_TO_HIRE, seats, tariff: tariffs[CAR_TO_HIRE] }],
  }
  return { problem, driverIds, rides, movable, withoutOwnDriver: loans.map(({ vehicle }) => vehicle.id) }
}
