import { LEGS, type Leg, PRIVATE_ORIGIN } from "../schema/request"
import type { CarPlan, Progress, RideKey, Stop, Trip } from "../schema/trip"
import { requestIn, stopsOf, tripOf } from "./rides"

// Where the riders of a trip are. Every rule that changes a day from its middle asks here.

type Ticked = Pick<Trip, "state" | "ticks">

export const tickOf = (
  { ticks = [] }: Pick<Trip, "ticks">,
  { requestId, leg, kind }: Pick<Stop, "requestId" | "leg" | "kind">,
): number | null =>
  ticks.find((tick) => tick.requestId === requestId && tick.leg === leg && tick.kind === kind)?.at ?? null

/** The driver has recorded leaving, or somebody has got in. */
export const isOnRoad = ({ state, ticks = [] }: Ticked): boolean =>
  state === "UNDER_WAY" || (state === "PLANNED" && ticks.length > 0)

/** What has been reported of a ride: by its ticks, or by the end of its trip. Figures that people read count only this. */
export function reportedProgress(trip: Ticked, key: RideKey): Progress {
  if (trip.state === "DONE" || key.brokenOff || tickOf(trip, { ...key, kind: "DROP_OFF" }) !== null) return "over"
  return tickOf(trip, { ...key, kind: "PICK_UP" }) === null ? "ahead" : "aboard"
}

/** The same, but a car that has left and whose driver ticks nothing is taken to keep its times. */
export function presumedProgress(trip: Trip, key: RideKey, now: number): Progress {
  const stops = stopsOf(trip, key)
  if (!stops || key.brokenOff || trip.state !== "UNDER_WAY" || trip.ticks?.length) return reportedProgress(trip, key)
  return stops.dropOff.at <= now ? "over" : stops.pickUp.at <= now ? "aboard" : "ahead"
}

/**
 * The same for a car that fails. It has left if it should have, and whoever's time has passed is aboard, ticked or not. A ride that
 * the car is known to have left behind is over, but a veteran who was not ticked may still be waiting.
 */
export function progressAtFailure(plan: CarPlan, trip: Trip, key: RideKey, minute: number): Progress {
  const progress = presumedProgress({ ...trip, state: "UNDER_WAY" }, key, minute)
  const stops = stopsOf(trip, key)
  if (progress !== "ahead" || !stops || stops.pickUp.at > minute) return progress
  const goesBack = (stop: Stop): boolean =>
    stop.requestId === key.requestId && stop.leg !== key.leg && stop.at <= minute
  const isBehind = trip.stops.some(
    (stop) => stop.at >= stops.dropOff.at && (tickOf(trip, stop) !== null || goesBack(stop)),
  )
  if (!isBehind) return "aboard"
  return requestIn(plan, key.requestId).originKind === PRIVATE_ORIGIN ? "ahead" : "over"
}

/** For so many minutes after its time, a car of which nothing was reported may still be in the yard. */
const LEAVING_MINUTES = 5

export const isAboutToLeave = (trip: Trip, now: number): boolean =>
  trip.state === "PLANNED" && !isOnRoad(trip) && trip.from < now && now - trip.from <= LEAVING_MINUTES

/** A ride that can no longer change. Somebody who is aboard only by the clock can still be taken off: the clerk may know better. */
export const isDriven = (trip: Trip | undefined, key: RideKey, now: number): boolean =>
  trip !== undefined && (reportedProgress(trip, key) !== "ahead" || presumedProgress(trip, key, now) === "over")

/** The ways of a request that can no longer change. */
export const legsDriven = ({ trips, now }: Pick<CarPlan, "trips" | "now">, requestId: string): Leg[] =>
  LEGS.filter((leg) => isDriven(tripOf(trips, { requestId, leg }), { requestId, leg }, now))

/** How many stops at the head of a trip are behind it. Nothing is put before those. */
export const stopsPassed = (trip: Trip, now: number): number =>
  trip.stops.findLastIndex((stop) => {
    const progress = presumedProgress(trip, stop, now)
    return progress === "over" || (progress === "aboard" && stop.kind === "PICK_UP")
  }) + 1
