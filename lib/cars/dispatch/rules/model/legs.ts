import type { Leg, LegName, RideRequest, Stop } from "../../schema"
import { minutesBetween, type Roads } from "./roads"

export type NamedLeg = { readonly name: LegName; readonly leg: Leg }

export const legsOf = ({ out, back }: RideRequest): NamedLeg[] =>
  back
    ? [
        { name: "out", leg: out },
        { name: "back", leg: back },
      ]
    : [{ name: "out", leg: out }]

export const rideKey = (request: string, leg: LegName): string => `${leg} ${request}`

/** The minutes from the beginning of getting in to the beginning of getting out, without a detour. */
export const directMinutes = (roads: Roads, { pickUp, dropOff }: Leg): number =>
  (pickUp.service ?? 0) + minutesBetween(roads, pickUp.place, dropOff.place)

/** The earliest time at which the passengers have left the car. */
export const earliestEnd = (roads: Roads, leg: Leg): number =>
  Math.max(leg.dropOff.from, leg.pickUp.from + directMinutes(roads, leg)) + (leg.dropOff.service ?? 0)

const shiftedStop = (stop: Stop, minutes: number): Stop => ({
  ...stop,
  from: stop.from + minutes,
  to: stop.to + minutes,
  ...(stop.wish === undefined ? {} : { wish: stop.wish + minutes }),
})

export const shiftedLeg = (leg: Leg, minutes: number): Leg => ({
  ...leg,
  pickUp: shiftedStop(leg.pickUp, minutes),
  dropOff: shiftedStop(leg.dropOff, minutes),
})

/** The request with each of its legs changed. */
export const withLegs = (request: RideRequest, change: (leg: Leg, name: LegName) => Leg): RideRequest => ({
  ...request,
  out: change(request.out, "out"),
  ...(request.back ? { back: change(request.back, "back") } : {}),
})

export const endingBy = (leg: Leg, time: number): Leg => ({
  ...leg,
  dropOff: { ...leg.dropOff, to: Math.min(leg.dropOff.to, time - (leg.dropOff.service ?? 0)) },
})

export const beginningFrom = (leg: Leg, time: number): Leg => ({
  ...leg,
  pickUp: { ...leg.pickUp, from: Math.max(leg.pickUp.from, time) },
})

/**
 * Nobody is fetched before they have arrived. Two cars know nothing of each other, so where the windows of the two legs overlap,
 * a time between them ends the first and begins the second. A waiting car keeps the order by itself.
 */
export function inOrder(roads: Roads, request: RideRequest): RideRequest {
  const { out, back } = request
  const latestEnd = out.dropOff.to + (out.dropOff.service ?? 0)
  if (!back || request.carWaits || latestEnd <= back.pickUp.from) return request
  const first = earliestEnd(roads, out)
  const last = Math.min(latestEnd, back.pickUp.to, back.dropOff.to - directMinutes(roads, back))
  const between = back.pickUp.from >= first ? back.pickUp.from : first + Math.floor((last - first) / 2)
  return { ...request, out: endingBy(out, between), back: beginningFrom(back, between) }
}
