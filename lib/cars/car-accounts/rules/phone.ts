// The rules that a driver's phone runs itself. They import no schema at run time, which keeps its script small.

import { isStopPassed } from "@/lib/cars/cars/rules/passed"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { DriverDeed, DriverStop, DriverTrip } from "../schema/driver"
import { type PickUp, type RiderNews, riderNews } from "./rider-news"

/** A trip of tomorrow may begin so many minutes early. */
const EARLY_START = 180

/** A trip cannot be recorded before its day. */
export const mayBegin = (from: number, now: Date, zone: Zone): boolean =>
  dayOf(fromMinutes(from), zone) <= dayOf(now, zone) || from - EARLY_START <= toMinutes(now)

/** "机关 → 南坪镇 → 机关" */
export const routeOf = ({ stops }: { readonly stops: readonly Pick<DriverStop, "place" | "onward">[] }): string =>
  stops
    .flatMap((stop) => [stop, ...(stop.onward ?? [])])
    .map(({ place }) => place)
    .filter((place, at, all) => place !== all[at - 1])
    .join(" → ")

const isOfRide = ({ ride }: DriverStop, other: DriverStop["ride"]): boolean =>
  ride?.requestId === other?.requestId && ride?.leg === other?.leg

const kindOf = ({ boards }: DriverStop): "PICK_UP" | "DROP_OFF" => (boards ? "PICK_UP" : "DROP_OFF")

/** `isStopPassed` by the ticks that the phone has, sent or not. */
export function isMade({ stops }: DriverTrip, stop: DriverStop): boolean {
  const ticks = stops.flatMap((other) =>
    other.ticked && other.ride ? [{ ...other.ride, kind: kindOf(other), at: other.at }] : [],
  )
  return stop.ride !== undefined && isStopPassed({ state: "UNDER_WAY", ticks }, { ...stop.ride, kind: kindOf(stop) })
}

/** The pick-ups that were not ticked, although somebody has since been set down: these riders may still be waiting. */
export function doorsPassedBy(trip: DriverTrip): DriverStop[] {
  const passed = trip.stops.map(({ ticked, boards }) => Boolean(ticked) && !boards).lastIndexOf(true)
  return trip.stops.filter((stop, nth) => nth < passed && stop.boards && stop.ride && !isMade(trip, stop))
}

/** Riders who get out together have all arrived once one of them has, and do not hold up a later pick-up. */
const hasArrived = ({ stops }: DriverTrip, { boards, ownDoor, place, at }: DriverStop): boolean =>
  !boards &&
  !ownDoor &&
  stops.some((other) => other.boards && other.at > at) &&
  stops.some((other) => other.ticked && !other.boards && !other.ownDoor && other.place === place && other.at === at)

function openStops(trip: DriverTrip): DriverStop[] {
  const left = doorsPassedBy(trip)
  return trip.stops.filter(
    (stop) =>
      stop.ride && !isMade(trip, stop) && !hasArrived(trip, stop) && !left.some(({ ride }) => isOfRide(stop, ride)),
  )
}

/** The first stop that is still to be made. A trip that was broken off has none. */
export const nextDoor = (trip: DriverTrip): DriverStop | undefined =>
  trip.brokenAt === undefined ? openStops(trip)[0] : undefined

/** The stops that one tap at a door ticks: all who get in, or all who get out, at that place and minute, or one after the other at one house. */
export function tickedWith(trip: DriverTrip, door: DriverStop): DriverStop[] {
  const isHere = ({ at, place, boards, ownDoor, address }: DriverStop): boolean =>
    place === door.place &&
    boards === door.boards &&
    (door.ownDoor ? address !== "" && address === door.address : !ownDoor && at === door.at)
  const others = openStops(trip).filter((stop) => stop !== door)
  const elsewhere = door.ownDoor ? others.findIndex((stop) => !isHere(stop)) : -1
  return [door, ...(elsewhere < 0 ? others : others.slice(0, elsewhere)).filter(isHere)]
}

function afterDeed(trip: DriverTrip, deed: DriverDeed): DriverTrip {
  const finished = (outKm: number | null, inKm: number, extraFen: number): DriverTrip => ({
    ...trip,
    state: "DONE",
    outKm,
    inKm,
    extraFen,
    drivenMetres: (inKm - (outKm ?? inKm)) * 1000,
  })
  switch (deed.kind) {
    case "out":
      return trip.state === "PLANNED" ? { ...trip, state: "UNDER_WAY", outKm: deed.km } : trip
    case "in":
      return trip.state === "UNDER_WAY" ? finished(trip.outKm, deed.km, deed.extraFen) : trip
    case "notOut":
      return trip.state === "UNDER_WAY" ? { ...trip, state: "PLANNED", outKm: null } : trip
    case "tick":
    case "untick": {
      const isMeant = (stop: DriverStop): boolean => isOfRide(stop, deed) && stop.boards === deed.boards
      return {
        ...trip,
        stops: trip.stops.map((stop) => (isMeant(stop) ? { ...stop, ticked: deed.kind === "tick" } : stop)),
      }
    }
    case "correct":
      return deed.inKm === null ? { ...trip, outKm: deed.outKm } : finished(deed.outKm, deed.inKm, deed.extraFen)
    default:
      return trip
  }
}

/** The trips as they will be once the phone's unsent deeds have arrived. */
export function withDeeds(trips: readonly DriverTrip[], deeds: readonly DriverDeed[]): readonly DriverTrip[] {
  return deeds.reduce((all, deed) => {
    const before = all.find(({ id }) => id === deed.tripId)
    if (!before) return all
    const after = afterDeed(before, deed)
    const reading = after.inKm ?? after.outKm ?? after.lastKm
    const replaced = before.inKm ?? before.outKm
    const isCorrected = deed.kind === "correct"
    const follows = ({ vehicleId, state, lastKm }: DriverTrip): boolean =>
      vehicleId === after.vehicleId &&
      (state === "PLANNED" ? lastKm === replaced || (lastKm ?? 0) < (reading ?? 0) : isCorrected && lastKm === replaced)
    return all.map((trip) => (trip === before ? after : follows(trip) ? { ...trip, lastKm: reading } : trip))
  }, trips)
}

/** The trips of earlier days whose return has not been recorded. */
export const unclosedTrips = (trips: readonly DriverTrip[], startOfToday: number): DriverTrip[] =>
  trips.filter(({ state, to }) => state === "UNDER_WAY" && to < startOfToday)

/** Open trips as they come, then the finished ones with the latest on top, and last the void ones. */
export const inListOrder = (trips: readonly DriverTrip[]): DriverTrip[] => [
  ...trips.filter(({ state }) => state === "PLANNED" || state === "UNDER_WAY"),
  ...trips.filter(({ state }) => state === "DONE").reverse(),
  ...trips.filter(({ state }) => state === "CANCELLED"),
]

/** The trip that is under way, or else the first that is still to come. One whose readings were forgotten yields to those of today. */
export function nextTrip(trips: readonly DriverTrip[], startOfToday: number): DriverTrip | undefined {
  const planned = trips.filter(({ state }) => state === "PLANNED")
  const coming = planned.find(({ to }) => to >= startOfToday)
  return (
    trips.find(({ state, to }) => state === "UNDER_WAY" && to >= startOfToday) ??
    (coming && coming.from < startOfToday + DAY ? coming : unclosedTrips(trips, startOfToday)[0]) ??
    coming ??
    planned[0]
  )
}

/**
 * What the driver knows of the open trips, by their ids: the time, the riders, and all else as one text.
 * `unconfirmed`: the trip has only been shown. `read`: another start that has been shown since.
 */
export type KnownTrips = Readonly<
  Record<
    string,
    Readonly<{
      from: number
      who: string
      rest: string
      pickUps: readonly PickUp[]
      unconfirmed?: boolean
      read?: number
    }>
  >
>

export const isKnownTrips = (stored: unknown): stored is KnownTrips =>
  typeof stored === "object" &&
  stored !== null &&
  Object.values(stored).every((trip) => typeof trip?.from === "number" && Array.isArray(trip.pickUps))

type TripNews = Readonly<{
  id: string
  kind: "added" | "lost" | "moved" | "riders" | "changed"
  from: number
  /** The start that the driver had in mind. */
  was: number
  who: string
  /** Of a trip that the driver had before and still has. */
  riders: readonly RiderNews[]
  otherCar: boolean
}>

export const ridersOf = ({ stops }: DriverTrip): string =>
  enumerated([...new Set(stops.map(({ who }) => who))].filter(Boolean))

export const knownOf = (trips: readonly DriverTrip[]): KnownTrips =>
  Object.fromEntries(
    trips
      .filter(({ state }) => state === "PLANNED" || state === "UNDER_WAY")
      .map((trip) => {
        const rest = [trip.vehicleId, ...trip.stops.map(({ at, place }) => `${at} ${place}`)].join(" ")
        const pickUps = trip.stops.filter(({ boards }) => boards).map(({ who, at }) => ({ who, at }))
        return [trip.id, { from: trip.from, who: ridersOf(trip), rest, pickUps }]
      }),
  )

/** What the driver knows once the phone has shown the current trips. A driver who reads without confirming still acts on it. */
export function withRead(known: KnownTrips, current: KnownTrips): KnownTrips {
  const read = Object.entries(current).map(([id, trip]) => {
    const before = known[id]
    if (!before) return [id, { ...trip, unconfirmed: true }] as const
    return [id, before.from === trip.from ? before : { ...before, read: trip.from }] as const
  })
  return { ...known, ...Object.fromEntries(read) }
}

/** How the trips differ from those that the driver has seen. Trips that began before `since` are no news. */
export function newsSince(
  known: KnownTrips,
  current: KnownTrips,
  finished: readonly string[],
  since: number,
): TripNews[] {
  return Object.entries({ ...known, ...current })
    .map(([id, trip]) => [id, { ...trip, from: trip.read ?? trip.from }] as const)
    .filter(([id, { from }]) => from >= since && !finished.includes(id))
    .flatMap(([id, { from, who, rest }]): TripNews[] => {
      const before = known[id]
      const now = current[id]
      const riders = before && now ? riderNews(before.pickUps, now.pickUps) : []
      const otherCar = before !== undefined && before.rest.split(" ")[0] !== rest.split(" ")[0]
      const was = before?.from === from ? (before.read ?? from) : (before?.from ?? from)
      const news = (kind: TripNews["kind"]): TripNews[] => [{ id, kind, from, was, who, riders, otherCar }]
      if (!before) return news("added")
      if (!now) return news("lost")
      if (was !== from) return news("moved")
      if (before.unconfirmed) return [{ id, kind: "added", from, was, who, riders: [], otherCar }]
      if (riders.length > 0) return news("riders")
      return before.rest === rest ? [] : news("changed")
    })
    .sort((a, b) => a.from - b.from)
}

/** Whose the number of a stop is. A request's contact need not ride. */
export function calledAt(
  { calls }: Pick<DriverTrip, "calls">,
  { phone = "", who }: Pick<DriverStop, "phone" | "who">,
): string {
  const name = calls.find((call) => call.phone === phone)?.name ?? ""
  return name.replace(phone, "").trim() || who
}
