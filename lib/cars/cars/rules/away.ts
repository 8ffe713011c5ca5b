import type { CarRequest } from "../schema/request"
import type { CarPlan, PlannedTrip, RideKey } from "../schema/trip"
import { placesOf } from "./onward"
import { isLive, legsOf, requestIn, rideOf, stopsOf, tripOf } from "./rides"

/** A rider who is wanted in one place while another request has taken them elsewhere. `until`: the minute at which they start back. */
export type RiderAway = { readonly name: string; readonly until: number }

function plannedStops(trips: readonly PlannedTrip[], key: RideKey): ReturnType<typeof stopsOf> {
  const trip = tripOf(trips, key)
  return trip ? stopsOf(trip, key) : null
}

/** The riders of `outing` whom one of these ways of `other` would pick up between their leaving and their return. */
function awayDuring(
  plan: CarPlan,
  trips: readonly PlannedTrip[],
  outing: CarRequest,
  other: CarRequest,
  legs: readonly RideKey["leg"][],
): RiderAway[] {
  // A ride that sets out from where the outing has taken them is no mistake.
  if (outing.shape === "ONE_WAY" || placesOf(outing).slice(1).includes(other.fromId)) return []
  const pickUpAt = (key: RideKey): number => plannedStops(trips, key)?.pickUp.at ?? rideOf(plan, key).wanted
  const back = { requestId: outing.id, leg: "BACK" } as const
  const from = pickUpAt({ requestId: outing.id, leg: "OUT" })
  const until = pickUpAt(back)
  const returned = plannedStops(trips, back)?.dropOff.at ?? until
  const clashes = legs
    .flatMap((leg) => plannedStops(trips, { requestId: other.id, leg }) ?? [])
    .some(({ pickUp }) => from <= pickUp.at && pickUp.at < returned)
  const shared = outing.riders.filter(({ personId }) => other.riderIds.includes(personId))
  return clashes ? shared.map(({ name }) => ({ name, until })) : []
}

/** The riders of a ride who are away on another request then, or whom it takes away from a ride that has its car. */
export function findRidersAway(plan: CarPlan, trips: readonly PlannedTrip[], key: RideKey): RiderAway[] {
  const own = requestIn(plan, key.requestId)
  return plan.requests
    .filter((other) => other.id !== own.id && isLive(other) && other.riderIds.some((id) => own.riderIds.includes(id)))
    .flatMap((other) => [
      ...awayDuring(plan, trips, other, own, [key.leg]),
      ...(key.leg === "OUT" ? awayDuring(plan, trips, own, other, legsOf(other)) : []),
    ])
}
