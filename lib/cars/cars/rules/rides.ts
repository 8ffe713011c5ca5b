import { fingerprint } from "@/lib/kernel/fingerprint"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { dayOf } from "@/lib/kernel/zoned"
import { type CarRequest, type Leg, LIVE_STATES, OWN_ORIGINS, PRIVATE_ORIGIN, type Wish } from "../schema/request"
import type { CarPlan, Draft, PlannedTrip, Progress, RideKey, Stop, Trip } from "../schema/trip"
import { extraSeats, minutesAt, onlyLeaves } from "./needs"
import { lastPlaceOf } from "./onward"
import { driveIn } from "./roads"

/** One way of a request, with the times at which its riders may be picked up. */
export type Ride = RideKey & {
  readonly request: CarRequest
  readonly fromId: string
  readonly toId: string
  readonly wanted: number
  readonly earliest: number
  readonly latest: number
  /** When they must be there; null when they named the time of leaving. */
  readonly due: number | null
  /** The most minutes that they may spend in the car, from when they begin to get in. */
  readonly longest: number
}

export const keyOf = ({ requestId, leg, brokenOff }: RideKey): string =>
  `${requestId} ${leg}${brokenOff ? " broken" : ""}`
export const isRide = (key: RideKey) => (other: RideKey) =>
  other.requestId === key.requestId && other.leg === key.leg && other.brokenOff === key.brokenOff

export const headsOf = (wish: Pick<Wish, "riderIds" | "groupCount">): number => wish.riderIds.length + wish.groupCount
export const seatsOf = (wish: Wish): number => headsOf(wish) + extraSeats(wish)
export const legsOf = ({ shape }: Pick<Wish, "shape">): Leg[] => (shape === "ONE_WAY" ? ["OUT"] : ["OUT", "BACK"])
export const isLive = ({ state }: Pick<CarRequest, "state">): boolean => LIVE_STATES.includes(state)
/** The state as people read it. A cancelled request has a trip only for what was driven before. */
export const stateShown = (
  { state }: Pick<CarRequest, "state">,
  hasTrip: boolean,
): CarRequest["state"] | "cancelledLate" => (state === "CANCELLED" && hasTrip ? "cancelledLate" : state)
export const dayIn = ({ zone }: Pick<CarPlan, "zone">, minute: number): string => dayOf(fromMinutes(minute), zone)

/** "崔毅、高远", "调研组". */
export const whoOf = ({ riders, groupName }: Pick<CarRequest, "riders" | "groupName">): string =>
  enumerated([...riders.map(({ name }) => name), groupName].filter(Boolean))

/** "2027-0012"; "" for a trip without a number. */
export const ticketOf = ({ year, number }: { year: number; number: number | null }): string =>
  number === null ? "" : `${year}-${String(number).padStart(4, "0")}`

export function requestIn(plan: Pick<CarPlan, "requests">, requestId: string): CarRequest {
  const request = plan.requests.find(({ id }) => id === requestId)
  if (!request) throw new Error(`The plan lacks the request ${requestId}.`)
  return request
}

/** Where and when the riders were last set down by a car that failed. */
export const strandedAt = (
  { trips }: { readonly trips: readonly PlannedTrip[] },
  { requestId, leg }: RideKey,
): Stop | undefined =>
  trips
    .flatMap(({ stops }) => stops.findLast(isRide({ requestId, leg, brokenOff: true })) ?? [])
    .sort((a, b) => b.at - a.at)[0]

export function rideOf(plan: CarPlan, key: RideKey): Ride {
  const request = requestIn(plan, key.requestId)
  const { earlyMinutes, lateMinutes, detourMinutes } = plan.rule
  const isBack = key.leg === "BACK"
  const stranded = strandedAt(plan, key)
  const fromId = stranded?.placeId ?? (isBack ? lastPlaceOf(request) : request.fromId)
  const toId = isBack ? request.fromId : request.toId
  const direct = minutesAt(request, { ...key, kind: "PICK_UP" }) + (driveIn(plan, fromId, toId)?.minutes ?? 0)
  const ride = { requestId: key.requestId, leg: key.leg, request, fromId, toId, longest: direct + detourMinutes }
  if (stranded) {
    const { at } = stranded
    // They have lost time enough, and go a longer way only with those who were in the same car.
    const hasCompany = plan.trips.some(
      ({ stops }) => stops.includes(stranded) && stops.some((stop) => stop.brokenOff && !isRide(stranded)(stop)),
    )
    const longest = hasCompany ? ride.longest : direct
    return { ...ride, longest, wanted: at, earliest: at, latest: at + lateMinutes, due: null }
  }
  if (!isBack && request.arrive) {
    const wanted = request.at - direct
    const earliest = wanted - Math.max(earlyMinutes, detourMinutes)
    return { ...ride, wanted, earliest, latest: wanted, due: request.at }
  }
  const wanted = isBack ? (request.backAt ?? request.at) : request.at
  const early = isBack || request.originKind === PRIVATE_ORIGIN ? 0 : earlyMinutes
  return { ...ride, wanted, earliest: wanted - early, latest: wanted + lateMinutes, due: null }
}

/** The ways that go by one car: both, when it waits. */
export const ridesWith = (plan: CarPlan, key: RideKey): Ride[] =>
  (requestIn(plan, key.requestId).shape === "WAIT" ? legsOf({ shape: "WAIT" }) : [key.leg]).map((leg) =>
    rideOf(plan, { requestId: key.requestId, leg }),
  )

export const tripOf = <T extends PlannedTrip>(trips: readonly T[], key: RideKey): T | undefined =>
  trips.find(({ stops }) => stops.some(isRide(key)))

/** The trips that have a stop of a request. */
export const tripsWith = <T extends PlannedTrip>(trips: readonly T[], requestId: string): T[] =>
  trips.filter(({ stops }) => stops.some((stop) => stop.requestId === requestId))

/** The ways on an ISO day that are wanted and have no car, earliest first. With a waiting car, the way there stands for both. */
export const unservedOn = (plan: CarPlan, day: string): Ride[] =>
  plan.requests
    .filter(isLive)
    .flatMap((request) => legsOf(request).map((leg) => rideOf(plan, { requestId: request.id, leg })))
    .filter((ride) => !tripOf(plan.trips, ride))
    .filter(
      (ride) => ride.leg === "OUT" || ride.request.shape !== "WAIT" || tripOf(plan.trips, { ...ride, leg: "OUT" }),
    )
    .filter((ride) => dayIn(plan, ride.due ?? ride.wanted) === day)
    .sort((a, b) => a.wanted - b.wanted)

/** Requests of one class may share a car. The office's own people are one class, and so are those whom another noun sends. */
export const sharingClass = ({ id, alone, originKind }: CarRequest): string =>
  alone ? id : OWN_ORIGINS.includes(originKind) ? "office" : originKind

type Journey = Pick<CarRequest, "shape" | "arrive" | "fromId" | "toId">

/** A request for the way home alone: it names a time of leaving, from where another request of the same stop has led. `kin` has cancelled ones too. */
export function isWayHome(request: Journey, kin: readonly Journey[]): boolean {
  return onlyLeaves(request) && kin.some((other) => !onlyLeaves(other) && other.toId === request.fromId)
}

/** Riders may themselves give up a ride to come, unless another noun has arranged it. */
export const mayLeaveRide = (request: CarRequest, now: number): boolean =>
  isLive(request) && OWN_ORIGINS.includes(request.originKind) && (request.backAt ?? request.at) > now

/** The ways whose riders are reported to have got in or out. */
export const legsBegun = ({ rides }: { rides: readonly { leg: Leg; progress: Progress }[] }): Leg[] =>
  rides.filter(({ progress }) => progress !== "ahead").map(({ leg }) => leg)

/** A car of the request has set out, or one of its riders has got in. */
export const hasLeft = (request?: { rides: readonly { state: string; progress: Progress }[] }): boolean =>
  request?.rides.some(({ state, progress }) => state !== "PLANNED" || progress !== "ahead") ?? false

/** What cancelling a request gives up, once the ways `begun` are driven: those stay. */
export function leftToCancel(request: Pick<Wish, "shape">, begun: readonly Leg[]): "all" | "wayBack" | "nothing" {
  if (begun.length === 0) return "all"
  return request.shape === "ONE_WAY" || begun.includes("BACK") ? "nothing" : "wayBack"
}

/** Where a ride gets in and out on a trip. */
export function stopsOf({ stops }: Pick<PlannedTrip, "stops">, key: RideKey): { pickUp: Stop; dropOff: Stop } | null {
  const [pickUp, dropOff] = stops.filter(isRide(key))
  return pickUp && dropOff ? { pickUp, dropOff } : null
}

export const pickUpsOf = <S extends Pick<Stop, "kind">>({ stops }: { stops: readonly S[] }): S[] =>
  stops.filter(({ kind }) => kind === "PICK_UP")

/** The car has left, by a report or by the clock. */
export const hasStarted = (trip: Trip, now: number): boolean =>
  trip.state !== "PLANNED" || trip.from < now || Boolean(trip.ticks?.length)

/** The plan with its trips as a draft changes them. In it, a ride that the draft breaks off goes on from where its riders are. */
export const withPut = (plan: CarPlan, { put, waitsFor }: Draft): CarPlan => ({
  ...plan,
  requests: plan.requests.map((request) => (request.id === waitsFor ? { ...request, shape: "WAIT" } : request)),
  trips: plan.trips.map((trip) => ({ ...trip, ...put.find(({ id }) => id === trip.id) })),
})

/** The trips as they are once a draft is written. */
export const tripsAfter = (plan: CarPlan, { put, cancel }: Draft): PlannedTrip[] => [
  ...plan.trips.filter(({ id }) => !cancel.includes(id) && !put.some((trip) => trip.id === id)),
  ...put,
]

/** Differs whenever something has changed that a draft depends on. */
export const planSeen = ({ trips, requests, holds }: CarPlan): string =>
  fingerprint(
    JSON.stringify([
      trips.map(({ id, revision }) => [id, revision]),
      requests.map(({ id, revision }) => [id, revision]),
      holds.map(({ causeId, from, to }) => [causeId, from, to]),
    ]),
  )
