import type { Leg, LegName, PromisedTrip, RideRequest, Stop } from "../schema"
import { ridesOf } from "./model/jobs"
import { rideKey, shiftedLeg, withLegs } from "./model/legs"

/** A way out moves a ride by at most this many minutes. */
const FARTHEST_SHIFT = 180

/** For each leg, whether it may be earlier (-1) or later (1). The stay between the legs is never cut at both ends. */
export type Direction = Readonly<Record<LegName, -1 | 1>>

export const directionsOf = (request: RideRequest): Direction[] => [
  { out: -1, back: -1 },
  { out: 1, back: 1 },
  ...(request.back ? [{ out: -1, back: 1 } as const] : []),
]

/** The stop that says when a leg is meant: the one with a wish, or else the one with the narrower window. */
function leadingStop({ pickUp, dropOff }: Leg): "pickUp" | "dropOff" {
  if (pickUp.wish !== undefined) return "pickUp"
  return dropOff.wish !== undefined || dropOff.to - dropOff.from < pickUp.to - pickUp.from ? "dropOff" : "pickUp"
}

/** The request with its windows opened in one direction, and a wish for the time that was asked. */
export const loosened = (request: RideRequest, direction: Direction): RideRequest =>
  withLegs(request, (leg, name) => {
    const open = (kind: "pickUp" | "dropOff"): Stop => {
      const stop = leg[kind]
      const wish = kind === leadingStop(leg) ? (stop.wish ?? (direction[name] < 0 ? stop.from : stop.to)) : undefined
      return direction[name] < 0
        ? { ...stop, wish, from: stop.from - FARTHEST_SHIFT }
        : { ...stop, wish, to: stop.to + FARTHEST_SHIFT }
    }
    return { ...leg, pickUp: open("pickUp"), dropOff: open("dropOff") }
  })

const outside = ({ from, to }: Stop, time: number): number => (time < from ? time - from : Math.max(0, time - to))

const holding = (stop: Stop, time: number): Stop => ({
  ...stop,
  from: Math.min(stop.from, time),
  to: Math.max(stop.to, time),
})

/** The request as the trips serve it: a leg outside its windows is shifted to where it is, and a longer ride is allowed. */
export function asServed(
  request: RideRequest,
  trips: readonly PromisedTrip[],
): { readonly request: RideRequest; readonly shift: Record<LegName, number> } {
  const rides = ridesOf(trips.filter((trip) => !trip.fixed))
  const shift = { out: 0, back: 0 }
  const served = withLegs(request, (leg, name) => {
    const ride = rides.get(rideKey(request.id, name))
    if (!ride) return leg
    const kind = leadingStop(leg)
    const missed =
      outside(leg[kind], ride[kind]) || outside(leg.pickUp, ride.pickUp) || outside(leg.dropOff, ride.dropOff)
    const { wish } = leg[kind]
    shift[name] = missed === 0 || wish === undefined ? missed : ride[kind] - wish || missed
    const moved = shiftedLeg(leg, shift[name])
    const ridden = ride.dropOff - ride.pickUp - (leg.pickUp.service ?? 0)
    return {
      ...moved,
      pickUp: holding(moved.pickUp, ride.pickUp),
      dropOff: holding(moved.dropOff, ride.dropOff),
      ...(ridden > (leg.maxRide ?? Infinity) ? { maxRide: ridden } : {}),
    }
  })
  return { request: served, shift }
}

/** Whether the shift leaves the riders less than two thirds of their stay, so that the journey would miss its purpose. */
export function cutsStay(id: string, shift: Record<LegName, number>, trips: readonly PromisedTrip[]): boolean {
  const rides = ridesOf(trips)
  const out = rides.get(rideKey(id, "out"))
  const back = rides.get(rideKey(id, "back"))
  return out !== undefined && back !== undefined && back.pickUp - out.dropOff < 2 * (shift.out - shift.back)
}

/** The request with up to twice its longest rides. */
export const withLongerRides = (request: RideRequest): RideRequest =>
  withLegs(request, (leg) => (leg.maxRide === undefined ? leg : { ...leg, maxRide: 2 * leg.maxRide }))
