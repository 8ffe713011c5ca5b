import { overlaps, uncovered } from "@/lib/kernel/interval"
import type { Drive } from "../schema/fleet"
import { PRIVATE_ORIGIN } from "../schema/request"
import {
  type CarPlan,
  type Draft,
  type Hold,
  OUTAGE,
  type Outage,
  type PlannedTrip,
  type Progress,
  type RideKey,
  type Stop,
  type Trip,
} from "../schema/trip"
import { driverUnfit, vehicleUnfit } from "./fitness"
import { judgeDraft } from "./judge"
import { joined } from "./moves"
import { tickOf } from "./passed"
import { isOnRoad, rideProgress } from "./progress"
import { dayIn, isRide, pickUpsOf, requestIn, rideOf } from "./rides"
import { driveIn } from "./roads"
import { withWaysBack } from "./way-back"

const tripsHit = (plan: CarPlan, outage: Outage): Trip[] =>
  plan.trips.filter(
    (trip) =>
      trip.state !== "DONE" &&
      [trip.vehicleId, trip.driverId].includes(outage.subjectId) &&
      // A car that is late is still out.
      (overlaps(trip, outage) ||
        (isOnRoad(trip) && trip.to <= outage.from && ridesAboard(plan, trip, outage.from).length > 0)),
  )

function progressAtFailure(plan: CarPlan, trip: Trip, key: RideKey, minute: number): Progress {
  const mayBeLeftBehind = requestIn(plan, key.requestId).originKind === PRIVATE_ORIGIN
  return rideProgress(trip, key, { minute, trouble: "failed", mayBeLeftBehind })
}

const ridesAboard = (plan: CarPlan, trip: Trip, minute: number): Stop[] =>
  pickUpsOf(trip).filter((stop) => progressAtFailure(plan, trip, stop, minute) === "aboard")

/** The pick-ups of those who sit in the car when it fails. The dispatcher is asked whether they do, and where they are. */
export const strandedBy = (plan: CarPlan, outage: Outage): Stop[] =>
  outage.from > plan.now ? [] : tripsHit(plan, outage).flatMap((trip) => ridesAboard(plan, trip, outage.from))

/** `rest`: the whole ride without its part up to the place, which is right if the place lies on the way. Null if nothing is left. */
export type WayOn = { readonly toId: string; readonly rest: Drive | null }

/** The destinations of these rides to which the way from a place is known only through the base. */
export function unknownWaysOn(plan: CarPlan, rides: readonly RideKey[], placeId: string): WayOn[] {
  const { baseId } = plan.rule
  const ways = rides.flatMap((key): WayOn[] => {
    const { fromId, toId } = rideOf(plan, key)
    const direct = driveIn(plan, placeId, toId)
    const back = driveIn(plan, placeId, baseId)
    const out = driveIn(plan, baseId, toId)
    if (!direct || !back || !out || [placeId, toId].includes(baseId ?? "")) return []
    if (direct.minutes !== back.minutes + out.minutes || direct.metres !== back.metres + out.metres) return []
    const [whole, done] = [toId, placeId].map((id) => driveIn(plan, fromId, id))
    const rest = whole && done && { minutes: whole.minutes - done.minutes, metres: whole.metres - done.metres }
    return [{ toId, rest: rest && rest.minutes > 0 && rest.metres > 0 ? rest : null }]
  })
  return ways.filter((way) => ways.find(({ toId }) => toId === way.toId) === way)
}

/** What a trip has done by a minute. Those aboard are set down at their `placeOf`, and without one they have not got in. */
function stopsUntil(plan: CarPlan, trip: Trip, minute: number, placeOf: (ride: RideKey) => string | undefined): Stop[] {
  const progressOf = (stop: Stop) => progressAtFailure(plan, trip, stop, minute)
  const endOf = (stop: Stop): string | undefined =>
    placeOf(stop) ??
    (tickOf(trip, { ...stop, kind: "PICK_UP" }) === null ? undefined : trip.stops.find(isRide(stop))?.placeId)
  const marked = (stop: Stop): Stop =>
    trip.stops.findLast(isRide(stop))?.placeId === endOf(stop) ? stop : { ...stop, brokenOff: true }
  const aboard = ridesAboard(plan, trip, minute)
    .filter(endOf)
    .sort((a, b) => Number(Boolean(placeOf(a))) - Number(Boolean(placeOf(b))))
  return [
    ...trip.stops.flatMap((stop) => (progressOf(stop) === "over" ? stop : aboard.includes(stop) ? marked(stop) : [])),
    ...aboard.map((stop): Stop => ({ ...marked(stop), kind: "DROP_OFF", placeId: endOf(stop) ?? "", at: minute })),
  ].map((stop) => ({ ...stop, at: Math.min(stop.at, minute) }))
}

/**
 * A vehicle or driver is not available: its trips of that time lose their riders. A trip that is on the road ends then, and keeps
 * what it has driven. The rides of those aboard are broken off at `placeId`, and go on from there with another car.
 * `notAboard`: those who have not got in after all.
 */
export function withOutage(plan: CarPlan, outage: Outage, placeId?: string, notAboard: readonly RideKey[] = []): Draft {
  const hit = tripsHit(plan, outage)
  const placeOf = (ride: RideKey) => (notAboard.some(isRide(ride)) ? undefined : placeId)
  const until = (trip: Trip): number => (isOnRoad(trip) ? outage.from : Math.min(outage.from, plan.now))
  const onRoad = hit.filter((trip) => isOnRoad(trip) || stopsUntil(plan, trip, until(trip), placeOf).length > 0)
  const from = Math.max(outage.from, ...onRoad.map((trip) => trip.from + 1))
  const put = onRoad.map((trip): PlannedTrip => ({ ...trip, to: from, stops: stopsUntil(plan, trip, from, placeOf) }))
  return { put, cancel: hit.filter((trip) => !onRoad.includes(trip)).map(({ id }) => id), outage: { ...outage, from } }
}

/** What was said of the vehicle that failed at this minute: the reason of its outage, which a driver's report fills in. */
export const failureNote = (holds: readonly Hold[], vehicleId: string, minute: number): string =>
  holds.find(({ cause, subjectId, from }) => cause === OUTAGE && subjectId === vehicleId && from === minute)?.title ??
  ""

/** The trips that a driver's outage cancels keep their car and their slip, where a driver is free who has no car to drive then. */
export function withStandIns(plan: CarPlan, draft: Draft): Draft {
  const { holds } = withWaysBack(plan)
  let passed = draft
  for (const trip of plan.trips.filter(({ id }) => draft.cancel.includes(id))) {
    if (trip.driverId !== draft.outage?.subjectId || trip.from < plan.now) continue
    const day = dayIn(plan, trip.from)
    const outagesOf = (id: string) => holds.filter((hold) => hold.subjectId === id && hold.cause === OUTAGE)
    const usable = plan.vehicles.filter(
      (car) => !vehicleUnfit(car, day) && uncovered(trip, outagesOf(car.id)).length > 0,
    )
    const vehicle = plan.vehicles.find(({ id }) => id === trip.vehicleId)
    const drafts = plan.drivers
      .filter((driver) => !driver.hired && !usable.some(({ driverId }) => driverId === driver.id))
      .filter((driver) => vehicle && !driverUnfit(driver, vehicle, day))
      .filter(({ id }) => uncovered(trip, outagesOf(id)).some(({ from }) => from === trip.from))
      .map(({ id: driverId }) => joined(passed, { put: [{ ...trip, driverId }], cancel: [] }))
    passed = drafts.find((tried) => !judgeDraft(plan, tried)) ?? passed
  }
  return passed
}
