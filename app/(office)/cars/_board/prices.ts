import { type Price, priceFor, tripShares } from "@/lib/cars/car-accounts/rules/price"
import { CAR_TO_HIRE, type Tariffs } from "@/lib/cars/cars/rules/problem"
import { pickUpsOf, requestIn, stopsOf, tripsWith } from "@/lib/cars/cars/rules/rides"
import { driveIn, metresOf, minutesAlong } from "@/lib/cars/cars/rules/roads"
import type { CarPlan, PlannedTrip } from "@/lib/cars/cars/schema/trip"

const TO_HIRE = { id: CAR_TO_HIRE, kind: "SEDAN", hired: true }

/** The day's prices as the search ranks by them. */
export const tariffsOf = (plan: CarPlan, prices: readonly Price[], day: string): Tariffs =>
  Object.fromEntries(
    [...plan.vehicles, TO_HIRE].flatMap(({ id, kind, hired }) => {
      const price = priceFor(prices, { day, kind, hired })
      return price ? [[id, { perKilometre: price.kmFen, perTrip: price.tripFen }]] : []
    }),
  )

/** What the payer of a request is expected to be charged for these trips, in fen; null when the list lacks a price. */
export function expectedCharge(
  plan: CarPlan,
  prices: readonly Price[],
  day: string,
  trips: readonly PlannedTrip[],
  requestId: string,
): number | null {
  let fen = 0
  for (const trip of tripsWith(trips, requestId)) {
    const { kind, hired } = plan.vehicles.find(({ id }) => id === trip.vehicleId) ?? TO_HIRE
    if (!priceFor(prices, { day, kind, hired })) return null
    const rides = pickUpsOf(trip).map((stop) => {
      const request = requestIn(plan, stop.requestId)
      const arrived =
        stop.leg === "BACK" && request.shape === "WAIT" ? stopsOf(trip, { ...stop, leg: "OUT" })?.dropOff : undefined
      return {
        id: request.id,
        metres: driveIn(plan, stop.placeId, stopsOf(trip, stop)?.dropOff.placeId ?? null)?.metres ?? 0,
        waitingMinutes: arrived ? Math.max(0, stop.at - arrived.at - minutesAlong(plan, request, arrived)) : 0,
      }
    })
    const waitingMinutes = Math.max(0, ...rides.map((ride) => ride.waitingMinutes))
    const shares = tripShares(prices, { day, kind, hired, metres: metresOf(plan, trip.stops), waitingMinutes, rides })
    fen += shares.filter((_, at) => rides[at]?.id === requestId).reduce((sum, share) => sum + share, 0)
  }
  return fen
}

/** How far the cars drive on the trips of a request, to a tenth of a kilometre. */
export const kilometresFor = (plan: CarPlan, trips: readonly PlannedTrip[], requestId: string): number =>
  Math.round(tripsWith(trips, requestId).reduce((sum, { stops }) => sum + metresOf(plan, stops), 0) / 100) / 10
