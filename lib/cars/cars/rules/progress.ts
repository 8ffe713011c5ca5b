import { LEGS, type Leg } from "../schema/request"
import type { CarPlan, Progress, RideKey, Trip } from "../schema/trip"
import { isStopPassed, type Presumption, type ReportedTrip } from "./passed"
import { tripOf } from "./rides"

// Where the riders of a trip are. Every rule that changes a day from its middle asks here.

type Ticked = Pick<Trip, "state" | "ticks">

/** The driver has recorded leaving, or somebody has got in. */
export const isOnRoad = ({ state, ticks = [] }: Ticked): boolean =>
  state === "UNDER_WAY" || (state === "PLANNED" && ticks.length > 0)

/** Which of a ride's two stops are passed. Figures that people read presume nothing. */
export function rideProgress(trip: ReportedTrip, key: RideKey, presumption?: Presumption): Progress {
  if (isStopPassed(trip, { ...key, kind: "DROP_OFF" }, presumption)) return "over"
  return isStopPassed(trip, { ...key, kind: "PICK_UP" }, presumption) ? "aboard" : "ahead"
}

/** For so many minutes after its time, a car of which nothing was reported may still be in the yard. */
const LEAVING_MINUTES = 5

export const isAboutToLeave = (trip: Trip, now: number): boolean =>
  trip.state === "PLANNED" && !isOnRoad(trip) && trip.from < now && now - trip.from <= LEAVING_MINUTES

/** A ride that can no longer change. Somebody who is aboard only by the clock can still be taken off: the clerk may know better. */
export const isDriven = (trip: Trip | undefined, key: RideKey, now: number): boolean =>
  trip !== undefined && (rideProgress(trip, key) !== "ahead" || rideProgress(trip, key, { minute: now }) === "over")

/** The ways of a request that can no longer change. */
export const legsDriven = ({ trips, now }: Pick<CarPlan, "trips" | "now">, requestId: string): Leg[] =>
  LEGS.filter((leg) => isDriven(tripOf(trips, { requestId, leg }), { requestId, leg }, now))

/** How many stops at the head of a trip are behind it. Nothing is put before those. */
export const stopsPassed = (trip: Trip, presumption: Presumption): number =>
  trip.stops.findLastIndex((stop) => isStopPassed(trip, stop, presumption)) + 1
