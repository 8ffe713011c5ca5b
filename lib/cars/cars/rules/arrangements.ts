import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Sentence } from "@/lib/kernel/sentence"
import { daysLater, midnightOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import {
  type Arrangements,
  byPerson,
  type Difference,
  differencesOf,
  type HeardArrangements,
} from "@/lib/session/itineraries/rules/arrangements"
import { PRIVATE_ORIGIN } from "../schema/request"
import type { CarPlan, ChangeKind, Draft, PlannedTrip, RideKey, Stop, Trip } from "../schema/trip"
import { failureNote } from "./breakdown"
import { rideChanges } from "./effects"
import { handoverValues } from "./handover"
import { ridersOn } from "./judge"
import { isOwnDoor, USUAL_DOOR_MINUTES } from "./needs"
import { wayThrough } from "./onward"
import { isLive, keyOf, legsOf, pickUpsOf, requestIn, stopsOf, strandedAt, tripOf, tripsAfter, whoOf } from "./rides"
import { placeName } from "./roads"
import { vehicleTitle } from "./vehicle-title"

/** What gives trips their words. The dispatcher's board has no phones, and no draft changes one. */
export type TripContext = Pick<CarPlan, "zone" | "now" | "requests" | "places" | "holds"> & {
  readonly vehicles: readonly Readonly<Record<"id" | "name" | "plate", string>>[]
  readonly drivers: readonly (Readonly<Record<"id" | "personId" | "name", string>> & { readonly phone?: string })[]
}

type Shared = [Arrangement, readonly string[]]

/** Who of a trip's riders has which transport need, as the driver's message words it. */
function needsOn(context: TripContext, trip: PlannedTrip) {
  const requests = [...new Set(pickUpsOf(trip).map(({ requestId }) => requestIn(context, requestId)))]
  const inChair = requests.filter(({ wheelchair }) => wheelchair).map(whoOf)
  const escorted = requests.filter(({ escort }) => escort).map(whoOf)
  const slow = requests.filter(({ doorMinutes = 0 }) => doorMinutes > USUAL_DOOR_MINUTES)
  return {
    chairs: inChair.length,
    inChair: { list: inChair },
    escorts: escorted.length,
    escorted: { list: escorted },
    minutes: Math.max(0, ...slow.map(({ doorMinutes = 0 }) => doorMinutes)),
    slow: { list: slow.map(whoOf) },
  }
}

/** For so many minutes, riders and the driver of a trip that was broken off count as having been told of that. */
const BROKEN_MINUTES = 12 * 60

/** What a trip that was broken off means for its driver, and for its riders while no other car is on its way. */
function brokenParts(context: TripContext, trips: readonly PlannedTrip[], trip: PlannedTrip): Shared[] {
  const ends = trip.stops.filter(
    ({ brokenOff, kind, at }) => brokenOff && kind === "DROP_OFF" && at > context.now - BROKEN_MINUTES,
  )
  const [first] = ends
  if (!first) return []
  const place = placeName(context, first.placeId)
  const stranded = ends.flatMap((end): Shared[] => {
    const key = { requestId: end.requestId, leg: end.leg }
    const request = requestIn(context, end.requestId)
    if (!isLive(request) || tripOf(trips, key) || strandedAt({ trips }, key) !== end) return []
    const sentence = { key: "mail.stranded", values: { place } }
    return [[{ key: keyOf(key), at: end.at, until: end.at + BROKEN_MINUTES, sentence }, request.riderIds]]
  })
  const who = { list: ends.map(({ requestId }) => whoOf(requestIn(context, requestId))) }
  const sentence = { key: "mail.broken", values: { place, who } }
  const drivers = context.drivers.filter(({ id }) => id === trip.driverId).map(({ personId }) => personId)
  return [...stranded, [{ key: trip.id, at: first.at, until: first.at + BROKEN_MINUTES, sentence }, drivers]]
}

/** What the driver who fetches these stranded riders is told of the car that failed. */
function handoverFor(context: TripContext, trips: readonly PlannedTrip[], pickUp: Stop) {
  const end = strandedAt({ trips }, pickUp)
  const failed = end && trips.find(({ stops }) => stops.includes(end))
  const { name = "", phone = "" } = context.drivers.find(({ id }) => id === failed?.driverId) ?? {}
  return handoverValues({
    name,
    phone,
    note: end && failed ? failureNote(context.holds, failed.vehicleId, end.at) : "",
  })
}

/** On a personal page, a ride stands above all else from 30 minutes before it. */
export const urgencyAt = (at: number, now: number): PersonLine["urgency"] => (at - 30 <= now ? "now" : "planned")

/** Stands for the place of a veteran, which is a whole street or district. The messages word it. */
const OWN_DOOR = "ownDoor"

function tripLine(key: "ride" | "drive", at: number, values: Sentence["values"], now: number): PersonLine {
  return {
    at,
    section: "next",
    urgency: urgencyAt(at, now),
    sentence: { key: `personLines.${key}`, values: { ...values, when: { dayAndTime: at } } },
    brief: { key: `personLines.brief.${key}`, values },
    path: key === "drive" ? "/driver" : "/cars",
    needsStandingLink: key === "drive",
    button: "read",
  }
}

function partsOf(context: TripContext, trips: readonly PlannedTrip[], trip: PlannedTrip): Shared[] {
  const broken = brokenParts(context, trips, trip)
  if (trip.to <= context.now || trip.stops.length === 0) return broken
  const resumed = pickUpsOf(trip).filter((stop) => strandedAt({ trips }, stop))
  const car = context.vehicles.find(({ id }) => id === trip.vehicleId)
  const vehicle = car ? vehicleTitle(car) : ""
  const driving = context.drivers.find(({ id }) => id === trip.driverId)
  const driver = [driving?.name, driving?.phone].filter(Boolean).join(" ")
  const rides = pickUpsOf(trip).flatMap((pickUp): Shared[] => {
    const dropOff = stopsOf(trip, pickUp)?.dropOff
    if (!dropOff || pickUp.brokenOff || dropOff.at <= context.now) return []
    const way = { from: placeName(context, pickUp.placeId), to: placeName(context, dropOff.placeId) }
    const request = requestIn(context, pickUp.requestId)
    const isAtDoor = request.originKind === PRIVATE_ORIGIN && isOwnDoor(request, pickUp)
    const key = resumed.includes(pickUp) ? "mail.resumedRide" : isAtDoor ? "mail.doorRide" : "mail.ride"
    const times = { when: { dayAndTime: pickUp.at }, arrives: { time: dropOff.at } }
    const sentence = { key, values: { ...way, ...times, vehicle, driver } }
    // Whoever sits in the car sees when it arrives.
    const minorValues = pickUp.at <= context.now ? ["arrives"] : []
    const shown = { ...way, ...(isAtDoor && { from: OWN_DOOR }), vehicle, note: driver }
    const line = tripLine("ride", pickUp.at, shown, context.now)
    return [[{ key: keyOf(pickUp), at: pickUp.at, until: dropOff.at, sentence, minorValues, line }, request.riderIds]]
  })
  if (!driving || broken.length > 0) return [...rides, ...broken]
  const route = wayThrough(context, trip.stops)
    .map(({ placeId, at }) =>
      `${at ? timeOf(fromMinutes(at), context.zone) : ""} ${placeName(context, placeId)}`.trim(),
    )
    .filter((stop, at, all) => stop !== all[at - 1])
    .join(" → ")
  const values = {
    when: { dayAndTime: trip.from },
    vehicle,
    who: { list: ridersOn(context, trip) },
    route,
    ...needsOn(context, trip),
    ...(resumed[0] && handoverFor(context, trips, resumed[0])),
  }
  const key = resumed.length > 0 ? "mail.resumedTrip" : "mail.trip"
  const firstPlace = (kind: Stop["kind"]): string =>
    placeName(context, trip.stops.find((stop) => stop.kind === kind)?.placeId ?? "")
  const shown = { from: firstPlace("PICK_UP"), to: firstPlace("DROP_OFF"), vehicle: car?.name ?? "" }
  const line = tripLine("drive", trip.from, shown, context.now)
  return [
    ...rides,
    [{ key: trip.id, at: trip.from, until: trip.to, sentence: { key, values }, line }, [driving.personId]],
  ]
}

/** The rides of each rider and the trips of each driver, by the id of the person. */
export const tripArrangements = (context: TripContext, trips: readonly PlannedTrip[]): Arrangements =>
  byPerson(trips.flatMap((trip) => partsOf(context, trips, trip)))

export const endOfDayAt = (minute: number, zone: Zone): number =>
  toMinutes(midnightOf(daysLater(fromMinutes(minute), 1, zone), zone))

/** A rider who has lost the car of a request that stands may be waiting for it, so that is news until the day ends. */
function withRequestKept({ requests, zone }: TripContext, personId: string, difference: Difference): Difference[] {
  const { key, at, until = at, sentence } = difference
  const stands = (request: TripContext["requests"][number]): boolean =>
    isLive(request) &&
    request.riderIds.includes(personId) &&
    legsOf(request).some((leg) => keyOf({ requestId: request.id, leg }) === key)
  if (sentence.key === "mail.stranded" || !requests.some(stands)) return [difference]
  if (sentence.key === "mail.givenUp") return []
  const kept = { key: "mail.rideSought", values: sentence.values }
  return [{ ...difference, news: "changed", until: Math.max(until, endOfDayAt(at, zone)), sentence: kept }]
}

/**
 * Words differences by what has become of their trips. A ride or a trip that is still the person's is over and not cancelled, although
 * it is no longer ahead. A trip without a stop has lost its riders on the road, and its driver turns back.
 */
function newsAmong(
  differences: ReadonlyMap<string, readonly Difference[]>,
  context: TripContext,
  trips: readonly PlannedTrip[],
): Map<string, Difference[]> {
  const rides = new Map(
    trips.flatMap(pickUpsOf).map((stop) => [keyOf(stop), requestIn(context, stop.requestId).riderIds]),
  )
  const newsFor = (personId: string, difference: Difference): Difference[] => {
    const { news, key, sentence } = difference
    if (news !== "lost") return [difference]
    const driver = context.drivers.find((own) => own.personId === personId)
    const trip = trips.find(({ id, driverId }) => id === key && driverId === driver?.id)
    if (trip?.stops.length === 0) return [{ ...difference, sentence: { ...sentence, key: "mail.turnBack" } }]
    const isOver = (trip && sentence.key !== "mail.broken") || rides.get(key)?.includes(personId)
    return isOver ? [] : withRequestKept(context, personId, difference)
  }
  const all = Array.from(differences, ([id, own]) => [id, own.flatMap((found) => newsFor(id, found))] as const)
  return new Map(all.filter(([, own]) => own.length > 0))
}

/** What each person is told once the trips are these. The context also has the requests that have lost their trips. */
export const tripNews = (
  before: Arrangements,
  context: TripContext,
  trips: readonly PlannedTrip[],
): Map<string, Difference[]> => newsAmong(differencesOf(before, tripArrangements(context, trips)), context, trips)

/** The same for what each person `heard`. A finished trip and its rides are no news, but a ride that was broken off goes on. */
export function tripNewsSince(
  heard: HeardArrangements,
  context: TripContext,
  trips: readonly Trip[],
): Map<string, Difference[]> {
  const present = tripArrangements(context, trips)
  const finished = new Set(
    trips.filter(({ state }) => state === "DONE").flatMap(({ id, stops }) => [id, ...stops.map(keyOf)]),
  )
  const before = new Map(
    Array.from(heard, ([id, values]) => [id, [...values].flatMap(([key, value]) => (value ? { ...value, key } : []))]),
  )
  const after = new Map(
    Array.from(heard, ([id, values]) => [id, (present.get(id) ?? []).filter(({ key }) => values.has(key))]),
  )
  const isAhead = ({ key, at, until = at }: Difference): boolean => until > context.now && !finished.has(key)
  return new Map(
    Array.from(newsAmong(differencesOf(before, after), context, trips), ([id, own]) => [id, own.filter(isAhead)]),
  )
}

/** The rides that were broken off earlier, and to which a draft sends a car. */
const relievedBy = (plan: CarPlan, draft: Draft): RideKey[] =>
  rideChanges(plan, draft).filter((ride) => ride.after && strandedAt(plan, ride))

/** Whether the list of calls follows a change: after an outage or a delay, for a ride that was broken off, and when one ride takes another's car. */
export function leadsToCalls(plan: CarPlan, kind: ChangeKind, draft: Draft): boolean {
  if (kind === "outage" || kind === "delay" || relievedBy(plan, draft).length > 0) return true
  const takesCar = rideChanges(plan, draft).some(
    ({ before, after }) =>
      before &&
      (after?.vehicleId !== before.vehicleId || Math.abs(after.pickUp.at - before.pickUp.at) > plan.rule.lateMinutes),
  )
  return takesCar && (kind === "wayOut" || kind === "auto")
}

/** The ids of the persons who must hear of a draft before all others: the drivers who fetch stranded riders, and then those riders. */
export function firstToCall(plan: CarPlan, draft: Draft): string[] {
  const { put } = draft
  const stranded = [...put.flatMap(pickUpsOf).filter(({ brokenOff }) => brokenOff), ...relievedBy(plan, draft)]
  const reliefs = stranded.map(({ requestId, leg }) => tripOf(put, { requestId, leg })?.driverId)
  return [
    ...plan.drivers.filter(({ id }) => reliefs.includes(id)).map(({ personId }) => personId),
    ...stranded.flatMap(({ requestId }) => requestIn(plan, requestId).riderIds),
  ]
}

/** The riders and drivers who are told of a draft. */
export function peopleTold(plan: CarPlan, draft: Draft): { personId: string; name: string }[] {
  const differences = tripNews(tripArrangements(plan, plan.trips), plan, tripsAfter(plan, draft))
  const people = [...plan.requests.flatMap(({ riders }) => riders), ...plan.drivers]
  return [...new Map(people.map(({ personId, name }) => [personId, { personId, name }])).values()].filter(
    ({ personId }) => differences.has(personId),
  )
}
