// A driver's phone runs this too, so it imports only types.

import type { Stop, Trip } from "../schema/trip"

type StopKey = Omit<Stop, "placeId" | "at">
export type ReportedTrip = Pick<Trip, "state" | "ticks"> & { readonly stops?: readonly Stop[] }

/** What planning may presume beyond the reports. */
export type Presumption = {
  /** A car that has left and has no ticks has kept its times up to this minute. */
  readonly minute: number
  /** The car is reported late or failed, so it has left even if nobody recorded that. */
  readonly trouble?: "late" | "failed"
  /** The rider may still be waiting at a door that the car has gone past without a tick. */
  readonly mayBeLeftBehind?: boolean
}

export const tickOf = ({ ticks = [] }: Pick<Trip, "ticks">, { requestId, leg, kind }: StopKey): number | null =>
  ticks.find((tick) => tick.requestId === requestId && tick.leg === leg && tick.kind === kind)?.at ?? null

/** Whether a stop is behind the car. Without a presumption only ticks and the end of the trip count. Whoever got out has also got in. */
export function isStopPassed(trip: ReportedTrip, stop: StopKey, presumption?: Presumption): boolean {
  const isTicked = (kind: Stop["kind"]): boolean => tickOf(trip, { ...stop, kind }) !== null
  if (trip.state === "DONE" || stop.brokenOff || isTicked(stop.kind) || isTicked("DROP_OFF")) return true
  const { stops = [] } = trip
  const [pickUp, dropOff] = stops.filter(
    ({ requestId, leg, brokenOff }) => requestId === stop.requestId && leg === stop.leg && !brokenOff,
  )
  if (!presumption || !pickUp || !dropOff) return false
  const { minute, trouble, mayBeLeftBehind } = presumption
  if (trip.state !== "UNDER_WAY" && !trouble) return false
  if (!trip.ticks?.length) return (stop.kind === "PICK_UP" ? pickUp : dropOff).at <= minute
  if (trouble !== "failed" || isTicked("PICK_UP") || pickUp.at > minute) return false
  // Nobody may be forgotten at the roadside, so an unticked rider is aboard unless the car is known to be beyond their destination.
  const goesBack = ({ requestId, leg, at }: Stop): boolean =>
    requestId === stop.requestId && leg !== stop.leg && at <= minute
  const isBeyond = stops.some((other) => other.at >= dropOff.at && (tickOf(trip, other) !== null || goesBack(other)))
  return isBeyond ? !mayBeLeftBehind : stop.kind === "PICK_UP"
}
