import { TRIP } from "@/lib/core/holds/schema"
import { fromMinutes, type Interval, overlaps } from "@/lib/kernel/interval"
import type { Refusal } from "@/lib/kernel/outcome"
import { stampOf, timeOf } from "@/lib/kernel/zoned"
import type { Vehicle } from "../schema/fleet"
import { type CarRequest, LEGS } from "../schema/request"
import { type CarPlan, type Draft, type Hold, OUTAGE, type PlannedTrip, type RideKey } from "../schema/trip"
import { approvalLacking } from "./approval"
import { driverUnfit, vehicleUnfit } from "./fitness"
import { placesOf } from "./onward"
import { isOnRoad, rideProgress } from "./progress"
import {
  dayIn,
  isRide,
  keyOf,
  pickUpsOf,
  requestIn,
  rideOf,
  seatsOf,
  sharingClass,
  tripsAfter,
  whoOf,
  withPut,
} from "./rides"
import { driveIn, drivesOf, placeName } from "./roads"

export const ridersOn = (plan: Pick<CarPlan, "requests">, trip: PlannedTrip): string[] => [
  ...new Set(pickUpsOf(trip).map(({ requestId }) => whoOf(requestIn(plan, requestId)))),
]

/** The holds of the ledger once a draft is written, without those of the trips that it puts. */
export function holdsBeside(plan: Pick<CarPlan, "holds">, { put, cancel, outage }: Draft): Hold[] {
  const given = new Set([...cancel, ...put.map(({ id }) => id)])
  const kept = plan.holds.filter(({ causeId }) => !given.has(causeId))
  return outage ? [...kept, { ...outage, cause: OUTAGE, causeId: "", title: outage.reason }] : kept
}

/** The refusal "… is taken from … until …". Days are named only where they are not that of `wanted`. */
export function takenBy(
  plan: Pick<CarPlan, "zone">,
  name: string,
  hold: Omit<Hold, "causeId">,
  wanted: Interval,
): Refusal {
  const [from, until] = [hold.from, hold.to].map((minute) =>
    (dayIn(plan, minute) === dayIn(plan, wanted.from) ? timeOf : stampOf)(fromMinutes(minute), plan.zone),
  )
  return { code: hold.cause === OUTAGE ? "car_out_of_service" : "car_taken", name, by: hold.title, from, until }
}

/** A place of a request that the base or its other place has no known drive to. */
export function placeWithoutDrive(plan: CarPlan, requestId: string): Refusal | null {
  if (!plan.rule.baseId) return { code: "car_base_missing" }
  const lost = placesOf(requestIn(plan, requestId)).find((placeId) => !driveIn(plan, plan.rule.baseId, placeId))
  return lost ? { code: "place_without_drive", name: placeName(plan, lost) } : null
}

/** Each ride gets in and then out at its own places, on no other trip, and the stops follow each other in time. */
function isWellFormed(plan: CarPlan, trip: PlannedTrip, others: readonly PlannedTrip[]): boolean {
  const times = [trip.from, ...trip.stops.map(({ at }) => at), trip.to]
  if (trip.from >= trip.to || times.some((at, index) => at < (times[index - 1] ?? at))) return false
  return trip.stops.every((stop) => {
    if (!plan.requests.some(({ id }) => id === stop.requestId)) return false
    if (stop.brokenOff)
      return plan.places.some(({ id }) => id === stop.placeId) && trip.stops.filter(isRide(stop)).length === 2
    const { fromId, toId, request } = rideOf(plan, stop)
    const own = trip.stops.filter(isRide(stop)).map(({ kind, placeId }) => `${kind} ${placeId}`)
    if (stop.leg === "BACK" && request.shape === "ONE_WAY") return false
    return `${own}` === `PICK_UP ${fromId},DROP_OFF ${toId}` && !others.some(({ stops }) => stops.some(isRide(stop)))
  })
}

/** Too many people aboard, or people who may not share a car. */
export function loadRefusal(plan: CarPlan, draft: Draft, trip: PlannedTrip, vehicle: Vehicle): Refusal | null {
  const mayShare = (first: CarRequest, second: CarRequest): boolean =>
    draft.sharingAgreed === true ||
    sharingClass(first) === sharingClass(second) ||
    plan.trips.some(({ stops }) => [first, second].every(({ id }) => stops.some(({ requestId }) => requestId === id)))
  const aboard = new Map<string, CarRequest>()
  for (const stop of trip.stops) {
    const request = requestIn(plan, stop.requestId)
    if (stop.kind === "DROP_OFF") {
      aboard.delete(keyOf(stop))
      continue
    }
    const stranger = [...aboard.values()].find((other) => !mayShare(other, request))
    if (stranger) return { code: "car_not_shared", who: whoOf(request), other: whoOf(stranger) }
    aboard.set(keyOf(stop), request)
    const heads = [...aboard.values()].reduce((sum, other) => sum + seatsOf(other), 0)
    if (heads > vehicle.seats) return { code: "car_too_small", name: vehicle.name, seats: vehicle.seats, heads }
  }
  return null
}

function tripRefusal(plan: CarPlan, draft: Draft, trip: PlannedTrip): Refusal | null {
  const stored = plan.trips.find(({ id }) => id === trip.id)
  if (stored?.state === "DONE") return { code: "trip_finished" }
  const vehicle = plan.vehicles.find(({ id }) => id === trip.vehicleId)
  if (!vehicle) return { code: "no_such_vehicle" }
  const others = tripsAfter(plan, draft).filter((other) => other !== trip)
  if (!isWellFormed(withPut(plan, draft), trip, others) || (trip.stops.length === 0 && !stored))
    return { code: "car_plan_changed" }
  const isSameCar = stored?.vehicleId === trip.vehicleId && stored.driverId === trip.driverId
  if (stored && isOnRoad(stored) && !isSameCar) return { code: "trip_under_way" }
  // A tick does not outdate the board, so a draft may have been made before it.
  const isKept = ({ requestId, leg }: RideKey): boolean =>
    trip.stops.some((stop) => stop.requestId === requestId && stop.leg === leg)
  if (stored?.stops.some((stop) => !stop.brokenOff && rideProgress(stored, stop) !== "ahead" && !isKept(stop)))
    return { code: "car_request_driven" }
  const day = dayIn(plan, trip.to - 1)
  const driver = plan.drivers.find(({ id }) => id === trip.driverId)
  // What a trip already has is not judged again, so that a rider can always be taken off it.
  const boarding = pickUpsOf(trip)
    .filter(({ brokenOff }) => !brokenOff)
    .filter(
      (stop) => !isSameCar || !stored.stops.some(isRide(stop)) || dayIn(plan, stored.from) !== dayIn(plan, trip.from),
    )
  if (boarding.length > 0) {
    const unfit = vehicleUnfit(vehicle, day) ?? (driver ? driverUnfit(driver, vehicle, day) : null)
    if (unfit) return unfit
    for (const { requestId, at } of boarding) {
      const lacking =
        placeWithoutDrive(plan, requestId) ?? approvalLacking(plan, requestIn(plan, requestId), vehicle, at)
      if (lacking) return lacking
    }
    const overloaded = loadRefusal(plan, draft, trip, vehicle)
    if (overloaded) return overloaded
    const times = [trip.from, ...trip.stops.map(({ at }) => at), trip.to]
    const isTooFast = drivesOf(plan, trip.stops).some(
      (drive, index) => !drive || (times[index + 1] ?? 0) - (times[index] ?? 0) < drive.minutes,
    )
    if (isTooFast && !stored) return { code: "car_plan_changed" }
  }
  const holds = [
    ...holdsBeside(plan, draft),
    ...draft.put
      .filter((other) => other !== trip)
      .flatMap((other) =>
        [other.vehicleId, other.driverId ?? ""].map((subjectId) => ({ ...other, subjectId, cause: TRIP, title: "" })),
      ),
  ]
  for (const { id, name } of driver ? [vehicle, driver] : [vehicle]) {
    const hold = holds.find((other) => other.subjectId === id && overlaps(other, trip))
    if (hold) return takenBy(plan, name, hold, trip)
  }
  return driver || boarding.length === 0 ? null : { code: "car_without_driver", name: vehicle.name }
}

function outageRefusal(plan: CarPlan, draft: Draft): Refusal | null {
  const { outage } = draft
  if (!outage) return null
  const subject = [...plan.vehicles, ...plan.drivers].find(({ id }) => id === outage.subjectId)
  if (!subject) return { code: "no_such_vehicle" }
  if (outage.to <= outage.from) return { code: "outage_ends_first" }
  const hold = holdsBeside(plan, { ...draft, outage: undefined }).find(
    (other) => other.subjectId === subject.id && overlaps(other, outage),
  )
  return hold ? takenBy(plan, subject.name, hold, outage) : null
}

/** A car waits only for a request for there and back, and only if the draft has both its ways on one trip. */
const mayWaitFor = (plan: CarPlan, { put }: Draft, requestId: string): boolean =>
  plan.requests.some(({ id, shape }) => id === requestId && shape === "RETURN") &&
  put.some(({ stops }) => LEGS.every((leg) => stops.some(isRide({ requestId, leg }))))

/** The first reason why a draft cannot be carried out; null when there is none. What is only unwise is in `warningsOf`. */
export function judgeDraft(plan: CarPlan, draft: Draft): Refusal | null {
  const ids = [...draft.cancel, ...draft.put.map(({ id }) => id).filter(Boolean)]
  if (new Set(ids).size < ids.length) return { code: "car_plan_changed" }
  for (const tripId of draft.cancel) {
    const trip = plan.trips.find(({ id }) => id === tripId)
    if (!trip) return { code: "car_plan_changed" }
    if (trip.state === "DONE" || isOnRoad(trip))
      return { code: trip.state === "DONE" ? "trip_finished" : "trip_under_way" }
  }
  if (draft.waitsFor !== undefined && !mayWaitFor(plan, draft, draft.waitsFor)) return { code: "car_plan_changed" }
  for (const trip of draft.put) {
    const refusal = tripRefusal(plan, draft, trip)
    if (refusal) return refusal
  }
  return outageRefusal(plan, draft)
}
