import { TRIP } from "@/lib/core/holds/schema"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import {
  type CarPlan,
  type Draft,
  NO_CHANGE,
  type PlannedTrip,
  type RideKey,
  type Stop,
  type Trip,
} from "../schema/trip"
import { driverUnfit } from "./fitness"
import { holdsBeside, judgeDraft, placeWithoutDrive } from "./judge"
import { isDriven, isOnRoad, stopsPassed } from "./progress"
import { dayIn, hasStarted, isRide, pickUpsOf, type Ride, ridesWith, tripOf, withPut } from "./rides"
import { driveIn } from "./roads"
import { driven, insertions, leaves, stopsFor, tripThrough } from "./timing"
import { withWaysBack } from "./way-back"

const judged = (plan: CarPlan, draft: Draft): Outcome<Draft> => {
  const refusal = judgeDraft(plan, draft)
  return refusal ? refuse(refusal) : accept(draft)
}

/** Two drafts as one. Where both speak of a trip, the second holds. */
export function joined(first: Draft, second: Draft): Draft {
  const named = new Set([...second.cancel, ...second.put.map(({ id }) => id).filter(Boolean)])
  return {
    put: [...first.put.filter(({ id }) => !named.has(id)), ...second.put],
    cancel: [...first.cancel.filter((id) => !named.has(id)), ...second.cancel],
    outage: second.outage ?? first.outage,
    sharingAgreed: second.sharingAgreed || first.sharingAgreed,
    waitsFor: second.waitsFor ?? first.waitsFor,
  }
}

/** The plan once a draft is written. Its new trips only hold their vehicles and drivers: no ride can join them. */
export function planAfter(plan: CarPlan, draft: Draft): CarPlan {
  const trips = withPut(plan, draft).trips.filter(({ id }) => !draft.cancel.includes(id))
  const own = draft.put.flatMap(({ id, vehicleId, driverId, from, to }) =>
    [vehicleId, driverId ?? ""].map((subjectId) => ({
      subjectId,
      from,
      to,
      cause: TRIP,
      causeId: id || "new",
      title: "",
    })),
  )
  return { ...plan, trips, holds: [...holdsBeside(plan, draft), ...own] }
}

const MADE_UP = "new "
const withMadeUpIds = ({ put }: Draft): PlannedTrip[] =>
  put.map((trip, nth) => ({ ...trip, id: trip.id || `${MADE_UP}${nth}` }))

/** The same with the new trips under made-up ids, to show what could be done next. A draft of this plan is written only through `followedBy`. */
export function planShown(plan: CarPlan, draft: Draft): CarPlan {
  const put = withMadeUpIds(draft)
  const added = put
    .filter(({ id }) => !plan.trips.some((trip) => trip.id === id))
    .map((trip): Trip => ({ ...trip, state: "PLANNED", ticket: "", metres: 0, revision: 0 }))
  return planAfter(withPut({ ...plan, trips: [...plan.trips, ...added] }, draft), { ...draft, put })
}

/** A draft, and one that was made from its `planShown`, as one. */
export function followedBy(first: Draft, next: Draft): Draft {
  const both = joined({ ...first, put: withMadeUpIds(first) }, next)
  return {
    ...both,
    put: both.put.map((trip) => (trip.id.startsWith(MADE_UP) ? { ...trip, id: "" } : trip)),
    cancel: both.cancel.filter((id) => !id.startsWith(MADE_UP)),
  }
}

/**
 * Who drives a vehicle then: its usual driver, or else a free driver of the office, first one who has no vehicle of their own. If
 * nobody can, it is the usual driver, so that the refusal says what keeps them.
 */
function driverFor(plan: CarPlan, vehicleId: string, span: Interval, draft: Draft = NO_CHANGE): string | null {
  const vehicle = plan.vehicles.find(({ id }) => id === vehicleId)
  if (!vehicle) return null
  const holds = holdsBeside(withWaysBack(plan), draft)
  const rankOf = (driverId: string): number =>
    driverId === vehicle.driverId ? 0 : plan.vehicles.some((other) => other.driverId === driverId) ? 2 : 1
  const [free] = plan.drivers
    .filter((driver) => driver.id === vehicle.driverId || !driver.hired)
    .filter((driver) => !driverUnfit(driver, vehicle, dayIn(plan, span.to - 1)))
    .filter(({ id }) => !holds.some((hold) => hold.subjectId === id && overlaps(hold, span)))
    .sort((a, b) => rankOf(a.id) - rankOf(b.id))
  return free?.id ?? vehicle.driverId
}

/** A car on the road that has lost its last riders turns back, from as far out as their door. */
function turnedBack(plan: CarPlan, trip: Trip, stops: readonly Stop[]): PlannedTrip {
  const homeFrom = (stop?: Stop): number => driveIn(plan, stop?.placeId ?? null, plan.rule.baseId)?.minutes ?? 0
  const next = trip.stops[stopsPassed(trip, { minute: plan.now })]
  const to = Math.max(trip.from + 1, (stops.at(-1)?.at ?? 0) + homeFrom(stops.at(-1)), plan.now + homeFrom(next))
  return { ...trip, stops, to: Math.min(trip.to, to) }
}

/** Takes rides off their trips, unless they are driven. The others keep their times. A trip that is left empty is cancelled. */
export function takeOff(plan: CarPlan, rides: readonly RideKey[]): Draft {
  const put: PlannedTrip[] = []
  const cancel: string[] = []
  for (const trip of plan.trips.filter(({ state }) => state !== "DONE")) {
    const leaving = rides.filter((ride) => !isDriven(trip, ride, plan.now))
    const stops = trip.stops.filter((stop) => !leaving.some(isRide(stop)))
    if (stops.length === trip.stops.length) continue
    if (isOnRoad(trip)) put.push(turnedBack(plan, trip, stops))
    else if (stops.length === 0) cancel.push(trip.id)
    else {
      // Before a car leaves, the others arrive earlier for the detour that is saved. Afterwards their times may be those of a delay.
      const untimed = stops.map((stop) => (stop.kind === "DROP_OFF" ? { ...stop, at: 0 } : stop))
      const shorter = tripThrough(plan, trip, hasStarted(trip, plan.now) ? stops : driven(plan, untimed))
      // Typed drives need not be the quickest, so the trip is never made longer than it was.
      put.push(shorter.from >= trip.from && shorter.to <= trip.to ? shorter : { ...trip, stops })
    }
  }
  return { put, cancel }
}

/** So many of the best ways to join a trip are judged. */
const TRIED = 40

/** Takes rides into a trip, in the best way that breaks no rule. */
function joinTrip(plan: CarPlan, before: Draft, trip: PlannedTrip, [ride, back]: readonly Ride[]): Outcome<Draft> {
  const onRoad = plan.trips.find((stored) => stored.id === trip.id && isOnRoad(stored))
  const passed = onRoad ? Math.max(1, stopsPassed({ ...onRoad, ...trip }, { minute: plan.now })) : 0
  const there = ride ? insertions(plan, trip, ride, Math.min(passed, trip.stops.length)).slice(0, TRIED) : []
  const ways =
    ride && back
      ? there
          .slice(0, 5)
          .flatMap((way) => insertions(plan, { stops: way }, back, way.findLastIndex(isRide(ride)) + 1).slice(0, 8))
      : there
  let first: Outcome<Draft> | undefined
  for (const stops of ways) {
    const longer = tripThrough(plan, trip, stops)
    const outcome = judged(
      plan,
      joined(before, { put: [onRoad ? { ...longer, from: trip.from } : longer], cancel: [] }),
    )
    if (outcome.ok) return outcome
    first ??= outcome
  }
  return first ?? refuse({ code: "car_plan_changed" })
}

/** Where a ride is put by hand. Without `at` it leaves when its riders want to; without `driverId`, see `driverFor`. */
type Placing = { readonly vehicleId: string; readonly at?: number; readonly driverId?: string }

/**
 * Gives a ride a vehicle, and takes it off the trip that it has. Where the vehicle has a trip at that time, the ride joins it. A
 * trip that had no other riders keeps its number.
 */
export function placeRide(plan: CarPlan, key: RideKey, { vehicleId, at, driverId }: Placing): Outcome<Draft> {
  const lost = placeWithoutDrive(plan, key.requestId)
  if (lost) return refuse(lost)
  const rides = ridesWith(plan, key)
    .filter((ride) => !isDriven(tripOf(plan.trips, ride), ride, plan.now))
    .map((ride, index) => (index === 0 && at !== undefined ? { ...ride, wanted: at } : ride))
  if (rides.length === 0)
    return refuse({ code: tripOf(plan.trips, key)?.state === "DONE" ? "trip_finished" : "car_request_driven" })
  const off = takeOff(plan, rides)
  const stops = driven(
    plan,
    rides.flatMap((ride) => stopsFor(ride, ride.wanted)),
  )
  const own = tripThrough(plan, { id: off.cancel[0] ?? "", vehicleId, driverId: null }, stops)
  const waitsFor = ({ stops: made }: Trip): boolean =>
    rides[0]?.request.shape === "WAIT" && made.some(isRide({ requestId: key.requestId, leg: "OUT" }))
  const shared = planAfter(plan, off).trips.find(
    (trip) => trip.vehicleId === vehicleId && trip.state !== "DONE" && (overlaps(trip, own) || waitsFor(trip)),
  )
  if (shared) return joinTrip(plan, off, shared, rides)
  const put = [{ ...own, driverId: driverId || driverFor(plan, vehicleId, own, off) }]
  return judged(plan, joined(off, { put, cancel: [] }))
}

/** Gives a whole trip another vehicle or driver, or moves it by some minutes. */
export function moveTrip(
  plan: CarPlan,
  tripId: string,
  { vehicleId, minutes, driverId }: { vehicleId: string; minutes: number; driverId?: string },
): Outcome<Draft> {
  const trip = plan.trips.find(({ id }) => id === tripId)
  if (!trip) return refuse({ code: "car_plan_changed" })
  if (trip.state === "DONE" || isOnRoad(trip))
    return refuse({ code: trip.state === "DONE" ? "trip_finished" : "trip_under_way" })
  const stops = trip.stops.map((stop) => ({ ...stop, at: stop.at + minutes }))
  const span = { from: trip.from + minutes, to: trip.to + minutes }
  const kept = vehicleId === trip.vehicleId ? trip.driverId : null
  const driver = driverId || (kept ?? driverFor(plan, vehicleId, span, { put: [], cancel: [tripId] }))
  const moved = judged(plan, { put: [{ id: tripId, vehicleId, driverId: driver, ...span, stops }], cancel: [] })
  const [first, ...others] = pickUpsOf(trip)
  if (moved.ok || !first || moved.refusal.code !== "car_taken") return moved
  // The riders of one request who are dropped on another trip ride along.
  const isOneRide = others.every((other) => ridesWith(plan, first).some(isRide(other)))
  return isOneRide && !driverId ? placeRide(plan, first, { vehicleId, at: first.at + minutes }) : moved
}

/** The minutes for which a car stands idle before a stop. */
function idleBefore(plan: CarPlan, last: Stop, stop: Stop): number {
  const drive = driveIn(plan, last.placeId, stop.placeId)?.minutes ?? 0
  return stop.kind === "PICK_UP" ? Math.max(0, stop.at - leaves(plan, last) - drive) : 0
}

/** A trip is late: all that it has yet to do is later, until it makes that up where it would have stood. Trips to come that it then runs into lose their riders. */
export function withDelay(plan: CarPlan, tripId: string, minutes: number): Draft {
  const trip = plan.trips.find(({ id }) => id === tripId)
  if (!trip) return NO_CHANGE
  const passed = stopsPassed(trip, { minute: plan.now - 1, trouble: "late" })
  let behind = minutes
  const stops = trip.stops.map((stop, nth) => {
    const last = trip.stops[nth - 1]
    if (last && nth > passed) behind = Math.max(0, behind - idleBefore(plan, last, stop))
    return nth < passed ? stop : { ...stop, at: stop.at + behind }
  })
  const from = hasStarted(trip, plan.now) ? trip.from : trip.from + minutes
  const late = { ...trip, from, to: trip.to + behind, stops }
  const hit = plan.trips.filter(
    (other) =>
      other !== trip &&
      other.state === "PLANNED" &&
      !isOnRoad(other) &&
      (other.vehicleId === trip.vehicleId || (other.driverId !== null && other.driverId === trip.driverId)) &&
      overlaps(other, late),
  )
  return { put: [late], cancel: hit.map(({ id }) => id) }
}
