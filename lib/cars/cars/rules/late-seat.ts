import { OWN_ORIGINS } from "../schema/request"
import type { CarPlan, Draft, PlannedTrip, Stop, Trip } from "../schema/trip"
import { SHORT_NOTICE, warningsOf } from "./effects"
import { placeRide } from "./moves"
import { hasStarted, isRide, type Ride, requestIn, tripOf } from "./rides"
import { driveIn } from "./roads"

/** A car that has left a stop has to turn round first, or to pass its next stop or the base. `nth`: the place of the pick-up on the trip. */
function comesInTime(plan: CarPlan, { stops, to }: PlannedTrip, nth: number, { placeId, at }: Stop): boolean {
  const last = stops[nth - 1]
  if (!last || last.at >= plan.now) return true
  const next = stops[nth] ?? { placeId: plan.rule.baseId, at: to }
  const minutes = (fromId: string | null, toId: string | null): number => driveIn(plan, fromId, toId)?.minutes ?? 0
  const turned = plan.now + Math.min(plan.now - last.at, minutes(last.placeId, next.placeId))
  return at >= Math.min(turned + minutes(last.placeId, placeId), next.at + minutes(next.placeId, placeId))
}

/** Before its nth stop, the car waits for somebody of the office, or goes along with its riders. Only the dispatcher sends it elsewhere then. */
const isKeptWaiting = (plan: CarPlan, { stops }: PlannedTrip, nth: number): boolean =>
  stops.slice(nth).some(({ requestId, leg, kind }) => {
    const { shape, originKind, onwardIds = [] } = requestIn(plan, requestId)
    const isThere = stops.slice(0, nth).some((stop) => stop.requestId === requestId && stop.kind === "DROP_OFF")
    const isKept = OWN_ORIGINS.includes(originKind) || onwardIds.length > 0
    return shape === "WAIT" && isKept && leg === "BACK" && kind === "PICK_UP" && isThere
  })

/**
 * The earliest seat for a ride in a car that is on the road, which the search leaves alone. Its riders wait up to `patience` minutes
 * longer than the office's rule allows, and for everybody else the rule holds. Null when there is none. `among`: the trips to try instead.
 */
export function lateSeat(
  plan: CarPlan,
  ride: Ride,
  patience: number,
  among: readonly Trip[] = plan.trips.filter((trip) => hasStarted(trip, plan.now)),
): Draft | null {
  const running = among.filter((trip) => trip.state !== "DONE" && trip.to > plan.now)
  const wanted = Math.max(ride.wanted, plan.now)
  for (const at of new Set([wanted, wanted + Math.round(patience / 2), wanted + patience])) {
    const seats = running.flatMap((car) => {
      const { id, vehicleId } = car
      const placed = placeRide(plan, ride, { vehicleId, at })
      const trip = placed.ok && tripOf(placed.value.put, ride)
      const stops = trip && trip.id === id ? trip.stops : []
      const nth = stops.findIndex(isRide(ride))
      const stop = stops[nth]
      const pickUp = stop && comesInTime(plan, car, nth, stop) && !isKeptWaiting(plan, car, nth) && stop.at
      if (!placed.ok || !pickUp || pickUp > Math.max(ride.latest, wanted) + patience) return []
      const ownWarnings = Number(pickUp > ride.latest)
      const broken = warningsOf(plan, placed.value).filter(({ key }) => key !== SHORT_NOTICE)
      return broken.length > ownWarnings ? [] : [{ pickUp, draft: placed.value }]
    })
    const [first] = seats.sort((a, b) => a.pickUp - b.pickUp)
    if (first) return first.draft
  }
  return null
}
