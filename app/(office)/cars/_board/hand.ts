import { moveTrip, placeRide } from "@/lib/cars/cars/rules/moves"
import { rideOf, ridesWith, stopsOf, tripOf } from "@/lib/cars/cars/rules/rides"
import { driven, stopsFor, tripThrough } from "@/lib/cars/cars/rules/timing"
import type { CarPlan, Draft, RideKey } from "@/lib/cars/cars/schema/trip"
import type { Interval } from "@/lib/kernel/interval"
import type { Outcome } from "@/lib/kernel/outcome"

/** What is chosen on the board: a whole trip, or one way of a request. */
export type Subject = { readonly tripId: string } | RideKey

/** Where the subject is being put, and by how many minutes it is moved. */
export type Hand = { readonly vehicleId: string; readonly minutes: number; readonly driverId?: string }

/** When a ride begins: as promised, or else as wanted. */
export function startOf(plan: CarPlan, key: RideKey): number {
  const trip = tripOf(plan.trips, key)
  return (trip && stopsOf(trip, key)?.pickUp.at) ?? rideOf(plan, key).wanted
}

/** The time for which a ride would take a car of its own. */
export function spanAlone(plan: CarPlan, key: RideKey): Interval {
  const stops = driven(
    plan,
    ridesWith(plan, key).flatMap((ride) => stopsFor(ride, ride.wanted)),
  )
  return tripThrough(plan, { id: "", vehicleId: "", driverId: null }, stops)
}

/** The hand that leaves the subject where it is. A ride without a car has no vehicle. */
export function restingHand(plan: CarPlan, subject: Subject): Hand {
  const trip = "tripId" in subject ? plan.trips.find(({ id }) => id === subject.tripId) : tripOf(plan.trips, subject)
  return { vehicleId: trip?.vehicleId ?? "", minutes: 0 }
}

export function spanInHand(plan: CarPlan, subject: Subject, { minutes }: Hand): Interval | null {
  const span = "tripId" in subject ? plan.trips.find(({ id }) => id === subject.tripId) : spanAlone(plan, subject)
  return span ? { from: span.from + minutes, to: span.to + minutes } : null
}

export const draftOfHand = (plan: CarPlan, subject: Subject, hand: Hand): Outcome<Draft> =>
  "tripId" in subject
    ? moveTrip(plan, subject.tripId, hand)
    : placeRide(plan, subject, { ...hand, at: startOf(plan, subject) + hand.minutes })
