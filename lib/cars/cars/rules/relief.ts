import type { CarPlan, Draft, PlannedTrip, Stop, Trip } from "../schema/trip"
import { judgeDraft } from "./judge"
import { isStopPassed } from "./passed"
import { hasStarted, isRide, pickUpsOf, type Ride, stopsOf, strandedAt, tripOf } from "./rides"
import { insertions, tripThrough } from "./timing"

/** A trip that has become longer, with the next trips of its vehicle and driver put off by as much as riders may be kept waiting. */
function withNextTrips(plan: CarPlan, longer: PlannedTrip): Draft {
  const put = [longer]
  let freeFrom = longer.to
  const following = plan.trips
    .filter((trip) => trip.from > longer.from && !hasStarted(trip, plan.now))
    .filter(({ vehicleId, driverId }) => vehicleId === longer.vehicleId || driverId === longer.driverId)
    .sort((a, b) => a.from - b.from)
  for (const trip of following) {
    const minutes = freeFrom - trip.from
    if (minutes <= 0 || minutes > plan.rule.lateMinutes) break
    const stops = trip.stops.map((stop) => ({ ...stop, at: stop.at + minutes }))
    put.push({ ...trip, from: freeFrom, to: trip.to + minutes, stops })
    freeFrom = trip.to + minutes
  }
  return { put, cancel: [] }
}

/** The ways to take a ride along after the relief's stop `pickUp`, best first. Nobody else loses more than the office's longest detour. */
function draftsAlong(plan: CarPlan, relief: Trip, pickUp: Stop, ride: Ride): Draft[] {
  const after = relief.stops.indexOf(pickUp) + 1
  const isBearable = (stops: readonly Stop[]): boolean =>
    stops
      .filter((stop) => !isRide(ride)(stop))
      .every(({ at }, nth) => at - (relief.stops[nth]?.at ?? at) <= plan.rule.detourMinutes)
  return insertions(plan, relief, ride, after)
    .filter((stops) => stops.findIndex(isRide(ride)) < stops.findLastIndex(isRide(pickUp)))
    .filter((stops) => stops.filter(isRide(ride)).every(({ at }) => at >= ride.earliest))
    .filter(isBearable)
    .map((stops) => withNextTrips(plan, { ...tripThrough(plan, relief, stops), from: relief.from }))
}

/**
 * A seat in the relief that fetches others of the same failed trip; null if there is none. The search misses it when the ride gets too
 * long, or when the way back has no car. `failedId` is needed for riders who had not got in, because the trip has lost their stops.
 */
export function seatInRelief(plan: CarPlan, ride: Ride, failedId?: string): Draft | null {
  const stranded = strandedAt(plan, ride)
  const companions = plan.trips
    .filter(({ id, stops }) => (stranded ? stops.includes(stranded) : id === failedId))
    .flatMap((trip) => pickUpsOf(trip))
    .filter(({ brokenOff, requestId }) => brokenOff && requestId !== ride.requestId)
  for (const { requestId, leg } of companions) {
    const relief = tripOf(plan.trips, { requestId, leg })
    const pickUp = relief && stopsOf(relief, { requestId, leg })?.pickUp
    if (!relief || !pickUp || pickUp.at < plan.now || isStopPassed(relief, pickUp)) continue
    const draft = draftsAlong(plan, relief, pickUp, ride).find((tried) => !judgeDraft(plan, tried))
    if (draft) return draft
  }
  return null
}
