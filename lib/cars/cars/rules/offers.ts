import { whyUnserved } from "@/lib/cars/dispatch/rules/judge"
import { waysOut, wayWithout } from "@/lib/cars/dispatch/rules/ways-out"
import type { DispatchProblem, PromisedTrip, UnservedReason, WayOut } from "@/lib/cars/dispatch/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { isSame } from "@/lib/kernel/same"
import { type CarRequest, OWN_ORIGINS, PRIVATE_ORIGIN } from "../schema/request"
import type { CarPlan, Draft, RideKey } from "../schema/trip"
import { NOTICE_MINUTES, rideChanges, SHORT_NOTICE, warningsOf } from "./effects"
import { draftOf } from "./found-trips"
import { judgeDraft } from "./judge"
import { lateSeat } from "./late-seat"
import { joined, planAfter, takeOff } from "./moves"
import { hasBegun, mayAskToYield, rivalsOf } from "./precedence"
import { type Posed, poseProblem, ridesToDispatch, type Tariffs } from "./problem"
import { isAboutToLeave, rideProgress } from "./progress"
import { seatInRelief } from "./relief"
import type { PlannedDay } from "./replan"
import {
  dayIn,
  hasStarted,
  isRide,
  requestIn,
  rideOf,
  sharingClass,
  stopsOf,
  strandedAt,
  tripOf,
  tripsAfter,
} from "./rides"
import { driveIn, metresOf } from "./roads"
import { driven, stopsFor, tripThrough } from "./timing"

// What the board offers for one request: the ways out of the search, a car on the road, a lower request's car, and a car that waits.

export type Offer = {
  readonly way: Pick<WayOut, "vehicle" | "sharesWith" | "other" | "extraMetres"> & {
    readonly kind: WayOut["kind"] | "on_road"
  }
  readonly draft: Draft
  /** The requests that give up their car for it. The draft has what they get instead. */
  readonly takenFrom?: readonly string[]
}

/** From so many metres on, a place is far also within the office's district. */
const FAR_METRES = 30_000
/** So many lower requests are asked one by one for their car. */
const ASKED = 6
/** A car on the road is offered if the riders wait for it at most so many minutes longer than the rule allows. */
const PATIENCE = 30
/** At most so many ways out are offered before those that leave no time to tell people. */
const TIMELY = 3

const offerOf = (posed: Posed, way: WayOut): Offer => ({
  way,
  draft: { ...draftOf(posed, way.trips), sharingAgreed: way.kind === "share" },
})

/** A veteran cannot be asked to leave before their examination has ended. */
const cutsCheckUp = (plan: CarPlan, { draft }: Offer): boolean =>
  rideChanges(plan, draft).some(({ before, after, ...key }) => {
    const { request, due, wanted } = rideOf(plan, key)
    const isEarly = after !== null && after.pickUp.at < Math.min(wanted, before?.pickUp.at ?? wanted)
    return request.originKind === PRIVATE_ORIGIN && due === null && isEarly
  })

/** The trips with a request that has lost its car, if it can ride without troubling a third one or hiring. */
function withInstead(
  plan: CarPlan,
  problem: DispatchProblem,
  previous: readonly PromisedTrip[],
  requestId: string,
): readonly PromisedTrip[] {
  const classOf = (id: string): string => sharingClass(requestIn(plan, id))
  const instead = waysOut({ ...problem, previous, forHire: [] }, requestId).find(
    ({ other, sharesWith }) => other === null && sharesWith.every((id) => classOf(id) === classOf(requestId)),
  )
  return instead?.trips ?? previous
}

/** The car of the lowest request that makes room, or else of all the lower ones in one car. For somebody at the roadside the dispatcher may ask anybody. */
function takeOffers(plan: CarPlan, posed: Posed, key: RideKey): Offer[] {
  const lower = rivalsOf(plan, key)
    .filter(({ request }) => !hasBegun(plan, request.id))
    .filter(
      ({ ground, request }) => (ground === "lower" || strandedAt(plan, key)) && posed.rides.get(request.id)?.length,
    )
    .reverse()
  const byCar = [...groupedBy(lower, ({ vehicleId }) => vehicleId).values()].filter(({ length }) => length > 1)
  for (const rivals of [...lower.slice(0, ASKED).map((rival) => [rival]), ...byCar]) {
    const takenFrom = rivals.map(({ request }) => request.id)
    const way = wayWithout(posed.problem, key.requestId, takenFrom)
    if (!way) continue
    const trips = takenFrom.reduceRight<readonly PromisedTrip[]>(
      (previous, id) => withInstead(plan, posed.problem, previous, id),
      way.trips,
    )
    return [{ way, draft: draftOf(posed, trips), takenFrom }]
  }
  return []
}

/** A seat in the relief for the same failed trip, or else in a car on the road. */
function onRoadOffer(plan: CarPlan, key: RideKey): Offer | null {
  if (tripOf(plan.trips, key)) return null
  const ride = rideOf(plan, key)
  const draft = seatInRelief(plan, ride) ?? lateSeat(plan, ride, PATIENCE)
  const trip = draft && tripOf(draft.put, key)
  if (!draft || !trip) return null
  const extraMetres =
    metresOf(plan, trip.stops) - metresOf(plan, plan.trips.find(({ id }) => id === trip.id)?.stops ?? [])
  return { way: { kind: "on_road", vehicle: trip.vehicleId, sharesWith: [], other: null, extraMetres }, draft }
}

/** The plan in which the cars that are about to leave do so now, so that the search may still give them riders. */
function heldBack(plan: CarPlan): CarPlan {
  return plan.trips
    .filter((trip) => isAboutToLeave(trip, plan.now))
    .reduce((shifted, trip) => {
      const minutes = plan.now - trip.from
      const stops = trip.stops.map((stop) => ({ ...stop, at: stop.at + minutes }))
      const later = { put: [{ ...trip, from: plan.now, to: trip.to + minutes, stops }], cancel: [] }
      return judgeDraft(shifted, later) ? shifted : planAfter(shifted, later)
    }, plan)
}

/** There and back on one day, to a place so far that a waiting car is worth a thought. Requests of other nouns keep their shape. */
export const isFarReturn = (plan: CarPlan, request: CarRequest): boolean =>
  request.shape === "RETURN" &&
  OWN_ORIGINS.includes(request.originKind) &&
  dayIn(plan, request.at) === dayIn(plan, request.backAt ?? request.at) &&
  (plan.places.some(({ id, far }) => far && id === request.toId) ||
    (driveIn(plan, request.fromId, request.toId)?.metres ?? 0) >= FAR_METRES)

const isOnOneTrip = (plan: CarPlan, draft: Draft, requestId: string): boolean =>
  tripOf(tripsAfter(plan, draft), { requestId, leg: "OUT" })?.stops.some(isRide({ requestId, leg: "BACK" })) === true

/** The way in which one of the office's cars waits, at the times asked if possible, and the one in which a hired car does. */
function waitOffers(plan: CarPlan, posed: Posed, requestId: string): Offer[] {
  if (posed.rides.get(requestId)?.length !== 2) return []
  const requests = posed.problem.requests.map((asked) =>
    asked.id === requestId ? { ...asked, carWaits: true } : asked,
  )
  const ways = waysOut({ ...posed.problem, requests }, requestId).filter(
    ({ kind, other }) => (kind !== "release" || other !== null) && mayAskToYield(plan, requestId, other),
  )
  const own = ways.filter(({ kind }) => kind !== "hire")
  const onTime = own.find(({ other, shift }) => other !== null || (shift.out === 0 && shift.back === 0))
  return [onTime ?? own[0], ways.find(({ kind }) => kind === "hire")].flatMap((way) => {
    const offer = way && offerOf(posed, way)
    return offer ? { ...offer, draft: { ...offer.draft, waitsFor: requestId } } : []
  })
}

const isRushed = (plan: CarPlan, { draft }: Offer): boolean =>
  warningsOf(plan, draft).some(({ key }) => key === SHORT_NOTICE)

/** What `search` finds. If any of it leaves no time to tell people, it follows what is found once they can have been told. */
function searchWithNotice(plan: CarPlan, posed: Posed, search: (posed: Posed) => Offer[]): Offer[] {
  const found = search(posed)
  const rushed = found.filter((offer) => isRushed(plan, offer))
  if (rushed.length === 0) return found
  const later = search({ ...posed, problem: { ...posed.problem, now: plan.now + NOTICE_MINUTES } })
  const timely = [...found, ...later].filter((offer) => !isRushed(plan, offer))
  return [
    ...timely.filter((offer) => timely.find(({ way }) => way.kind === offer.way.kind) === offer).slice(0, TIMELY),
    ...rushed,
  ]
}

/** The search names any one car of the request, but the way there and the way back may have different ones. */
function withCarOfRide(plan: CarPlan, key: RideKey, offer: Offer): Offer {
  const trip = tripOf(tripsAfter(plan, offer.draft), key)
  return trip && offer.way.kind !== "hire" ? { ...offer, way: { ...offer.way, vehicle: trip.vehicleId } } : offer
}

type Offers = {
  readonly reason: UnservedReason | null
  readonly offers: readonly Offer[]
  readonly withoutOwnDriver: readonly string[]
}

/** Why a ride has no car, and what would give it one. An offer serves the way there and the way back together. */
export function offersFor({ plan, day, span }: PlannedDay, key: RideKey, tariffs?: Tariffs): Offers {
  const { requestId } = key
  const open = ridesToDispatch(plan, day).filter((other) => other.requestId === requestId)
  const posed = poseProblem(heldBack(plan), span, [key, ...open], { tariffs })
  const usual = searchWithNotice(plan, posed, ({ problem }) =>
    waysOut(problem, requestId)
      .filter(({ other }) => mayAskToYield(plan, requestId, other))
      .map((way) => offerOf(posed, way))
      .filter((offer) => !cutsCheckUp(plan, offer)),
  )
  const taken =
    usual[0]?.way.kind === "as_asked" ? null : searchWithNotice(plan, posed, (asked) => takeOffers(plan, asked, key))[0]
  const shuttles = usual.length === 0 || usual.some(({ draft }) => !isOnOneTrip(plan, draft, requestId))
  const waiting = shuttles && isFarReturn(plan, requestIn(plan, requestId)) ? waitOffers(plan, posed, requestId) : []
  const isTaken = ({ draft }: Offer): boolean => isSame(draft.put, taken?.draft.put)
  const onRoad = usual[0]?.way.kind === "as_asked" ? null : onRoadOffer(plan, key)
  const seat = onRoad?.draft.put.map((trip) => stopsOf(trip, key)).find(Boolean)
  const isInTime = seat && seat.pickUp.at <= rideOf(plan, key).latest && open.length <= 1
  return {
    reason: isInTime ? null : whyUnserved(posed.problem, requestId),
    offers: [
      ...(onRoad ? [onRoad] : []),
      ...usual.filter((offer) => !isTaken(offer) && offer.way.kind !== "hire"),
      ...(taken ? [taken] : []),
      ...usual.filter(({ way }) => way.kind === "hire"),
      ...waiting,
    ]
      .map((offer) => withCarOfRide(plan, key, offer))
      .sort((a, b) => Number(isRushed(plan, a)) - Number(isRushed(plan, b))),
    withoutOwnDriver: posed.withoutOwnDriver,
  }
}

/** A far request whose car drives home between its two ways, and has not yet turned back. */
export function isShuttled(plan: CarPlan, request: CarRequest): boolean {
  const out = { requestId: request.id, leg: "OUT" } as const
  const [there, back] = [out, { ...out, leg: "BACK" } as const].map((key) => tripOf(plan.trips, key))
  if (!there || !back || there === back || !isFarReturn(plan, request) || hasStarted(back, plan.now)) return false
  return rideProgress(there, out, { minute: plan.now }) !== "over" && plan.now < there.to
}

/** The draft in which a car waits for a request that `isShuttled`; null when none is free for so long. */
export function waitingDraft({ plan, span }: PlannedDay, requestId: string, tariffs?: Tariffs): Draft | null {
  const there = tripOf(plan.trips, { requestId, leg: "OUT" })
  if (!there) return null
  const back = rideOf(plan, { requestId, leg: "BACK" })
  const stops = [...there.stops, ...driven(plan, [...there.stops.slice(-1), ...stopsFor(back, back.wanted)]).slice(1)]
  const longer = { ...tripThrough(plan, there, stops), from: there.from }
  const stays = joined(takeOff(plan, [back]), { put: [longer], cancel: [], waitsFor: requestId })
  if (there.stops.at(-1)?.requestId === requestId && !judgeDraft(plan, stays)) return stays
  const offers = waitOffers(plan, poseProblem(plan, span, [], { tariffs }), requestId)
  return offers.find(({ way }) => way.kind === "as_asked")?.draft ?? null
}
