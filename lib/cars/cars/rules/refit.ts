import { type CarRequest, LEGS, type Leg, type Wish } from "../schema/request"
import type { CarPlan, Draft, RideKey } from "../schema/trip"
import { warningsOf } from "./effects"
import { joined, placeRide, planAfter, takeOff } from "./moves"
import { placesOf } from "./onward"
import { isDriven, legsDriven } from "./progress"
import { dayIn, headsOf, legsOf, requestIn, seatsOf, tripOf } from "./rides"

/** The plan with a request as it is going to be. */
export const withRequest = (plan: CarPlan, request: CarRequest): CarPlan => ({
  ...plan,
  requests: [...plan.requests.filter(({ id }) => id !== request.id), request],
})

/** An approval holds for these places and this day. */
export const isSameJourney = (plan: Pick<CarPlan, "zone">, before: Wish, after: Wish): boolean =>
  `${placesOf(before)}` === `${placesOf(after)}` && dayIn(plan, before.at) === dayIn(plan, after.at)

/** Whether the register would name other riders for a ride that is driven, or the accounts another payer for a finished trip. */
export function changesBooks(plan: CarPlan, before: CarRequest, after: Wish): boolean {
  const isBooked = LEGS.some((leg) => tripOf(plan.trips, { requestId: before.id, leg })?.state === "DONE")
  const hasOtherRiders = `${before.riderIds.toSorted()}` !== `${after.riderIds.toSorted()}`
  return (
    (isBooked && before.payer?.id !== after.payer?.id) || (hasOtherRiders && legsDriven(plan, before.id).length > 0)
  )
}

/** The rides that a changed wish makes other than they were. */
export function changedLegs(before: Wish, after: Wish): Leg[] {
  const differs = (fields: readonly (keyof Wish)[]): boolean => fields.some((field) => before[field] !== after[field])
  const isWider = headsOf(after) > headsOf(before) || (after.alone && !before.alone)
  const waits = before.shape === "WAIT" || after.shape === "WAIT"
  const both =
    isWider || `${placesOf(before)}` !== `${placesOf(after)}` || (waits && differs(["shape", "at", "arrive", "backAt"]))
  return LEGS.filter((leg) => both || differs(leg === "OUT" ? ["at", "arrive"] : ["backAt"]))
}

/** Whether a change would alter a ride that is driven. A car that waits may be asked to wait longer. */
export const altersDriven = (plan: CarPlan, before: CarRequest, after: Wish): boolean =>
  changedLegs({ ...before, shape: "RETURN" }, { ...after, shape: "RETURN" })
    .flatMap((leg): RideKey[] => [
      { requestId: before.id, leg },
      { requestId: before.id, leg, brokenOff: true },
    ])
    .some((key) => isDriven(tripOf(plan.trips, key), key, plan.now))

/**
 * What becomes of a request's trips when it changes. Each ride that differs leaves its trip, and goes by the vehicle that it had if
 * that keeps the office's rule for everybody.
 */
export function refitted(plan: CarPlan, after: CarRequest): Draft {
  const before = requestIn(plan, after.id)
  // New transport needs hold for what is still to be driven, and alter nothing that was.
  const needsMore = seatsOf(after) > seatsOf(before) || (after.doorMinutes ?? 0) > (before.doorMinutes ?? 0)
  const rides = (needsMore ? LEGS : changedLegs(before, after))
    .map((leg) => ({ requestId: after.id, leg }))
    .filter((key) => !isDriven(tripOf(plan.trips, key), key, plan.now))
  const off = takeOff(plan, rides)
  let draft = off
  const spare = [...off.cancel]
  for (const key of rides.filter(({ leg }) => legsOf(after).includes(leg))) {
    const old = tripOf(plan.trips, key)
    const next = planAfter(withRequest(plan, after), draft)
    if (!old || tripOf(draft.put, key) || tripOf(next.trips, key)) continue
    const placed = placeRide(next, key, { vehicleId: old.vehicleId })
    if (!placed.ok || warningsOf(next, placed.value).length > 0) continue
    const put = placed.value.put.map((trip) => (trip.id === "" ? { ...trip, id: spare.shift() ?? "" } : trip))
    draft = joined(draft, { put, cancel: [] })
  }
  return draft
}
