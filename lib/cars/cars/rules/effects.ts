import { LEGAL_REST } from "@/lib/cars/dispatch/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { isSame } from "@/lib/kernel/same"
import { timeOf } from "@/lib/kernel/zoned"
import type { CarPlan, Draft, PlannedTrip, RideKey, Stop } from "../schema/trip"
import { findRidersAway } from "./away"
import {
  dayIn,
  isRide,
  keyOf,
  pickUpsOf,
  requestIn,
  rideOf,
  stopsOf,
  strandedAt,
  tripOf,
  tripsAfter,
  whoOf,
  withPut,
} from "./rides"
import { drivesOf } from "./roads"
import { strainOf } from "./timing"

/** What the riders of a ride have been promised. */
export type Seat = {
  readonly vehicleId: string
  readonly driverId: string | null
  readonly pickUp: Stop
  readonly dropOff: Stop
}
export type RideChange = RideKey & { readonly before: Seat | null; readonly after: Seat | null }
type TripChange = { readonly before: PlannedTrip | null; readonly after: PlannedTrip | null }

function seatOf(trips: readonly PlannedTrip[], key: RideKey): Seat | null {
  const trip = tripOf(trips, key)
  const stops = trip && stopsOf(trip, key)
  return trip && stops ? { vehicleId: trip.vehicleId, driverId: trip.driverId, ...stops } : null
}

/** A trip without what only a stored one has. */
export const plainTrip = ({ id, vehicleId, driverId, from, to, stops }: PlannedTrip): PlannedTrip => ({
  id,
  vehicleId,
  driverId,
  from,
  to,
  stops,
})

/** The trips that a draft really changes. */
export function tripChanges(plan: CarPlan, { put, cancel }: Draft): TripChange[] {
  const stored = (tripId: string): PlannedTrip | null => {
    const trip = plan.trips.find(({ id }) => id === tripId)
    return trip ? plainTrip(trip) : null
  }
  return [
    ...cancel.map((id) => ({ before: stored(id), after: null })),
    ...put.map((trip) => ({ before: stored(trip.id), after: plainTrip(trip) })),
  ].filter(({ before, after }) => !isSame(before, after))
}

/** The rides whose car, driver, places or times a draft changes, earliest first. */
export function rideChanges(plan: CarPlan, draft: Draft): RideChange[] {
  const stops = tripChanges(plan, draft).flatMap(({ before, after }) => [
    ...(before?.stops ?? []),
    ...(after?.stops ?? []),
  ])
  const trips = tripsAfter(plan, draft)
  const pickUpAt = ({ before, after }: RideChange): number => (after ?? before)?.pickUp.at ?? 0
  return [...new Map(stops.filter(({ brokenOff }) => !brokenOff).map((stop) => [keyOf(stop), stop])).values()]
    .map(({ requestId, leg }) => {
      const key = { requestId, leg }
      return { ...key, before: seatOf(plan.trips, key), after: seatOf(trips, key) }
    })
    .filter(({ before, after }) => !isSame(before, after))
    .sort((a, b) => pickUpAt(a) - pickUpAt(b))
}

/** The most minutes that are driven on these trips without a rest. A drive that has time to spare for a rest has one. */
function longestStint(plan: CarPlan, trips: readonly PlannedTrip[]): number {
  let longest = 0
  let stint = 0
  let arrived = 0
  for (const trip of [...trips].sort((a, b) => a.from - b.from)) {
    const ends = [...trip.stops.map(({ at }) => at), trip.to]
    for (const [index, drive] of drivesOf(plan, trip.stops).entries()) {
      const end = ends[index] ?? trip.to
      const minutes = drive?.minutes ?? 0
      const hasRest = end - minutes - arrived >= LEGAL_REST.minutes
      const restsOnWay = end - minutes - Math.max(arrived, trip.from) >= LEGAL_REST.minutes
      stint = restsOnWay ? Math.min(minutes, LEGAL_REST.after) : (hasRest ? 0 : stint) + minutes
      longest = Math.max(longest, stint)
      arrived = end
    }
  }
  return longest
}

/** Somebody who would sit in two cars at once. */
function ridesTwice(plan: CarPlan, trips: readonly PlannedTrip[], key: RideKey, seat: Seat): string[] {
  const others = trips
    .flatMap(pickUpsOf)
    .filter((stop) => !isRide(key)(stop) && stop.at < seat.dropOff.at)
    .filter((stop) => (seatOf(trips, stop)?.dropOff.at ?? 0) > seat.pickUp.at)
    .flatMap(({ requestId }) => requestIn(plan, requestId).riderIds)
  return requestIn(plan, key.requestId)
    .riders.filter(({ personId }) => others.includes(personId))
    .map(({ name }) => name)
}

/** Minutes that it takes to tell riders and a driver of a time that they do not expect. */
export const NOTICE_MINUTES = 10
export const SHORT_NOTICE = "warnings.shortNotice"

/** The riders must get in, or their driver must leave, at an unexpected time and before they can be told. A relief cannot come too soon. */
function isAtShortNotice(plan: CarPlan, draft: Draft, { before, after, ...key }: RideChange): boolean {
  const trip = tripOf(draft.put, key)
  if (!after || !trip || after.pickUp.at < plan.now || strandedAt(withPut(plan, draft), key)) return false
  const soonest = plan.now + NOTICE_MINUTES
  const expected = before?.pickUp.at ?? rideOf(plan, key).wanted
  const known = plan.trips.find(({ id, driverId }) => id === trip.id && driverId === trip.driverId)
  const leavesAtOnce = trip.from < Math.min(soonest, known?.from ?? soonest)
  return after.pickUp.at < Math.min(expected, soonest) || (leavesAtOnce && after.pickUp.at !== expected)
}

/** A driver's open report. `subjectId`: the driver or vehicle that it says is out. */
export type TroubleReport = Readonly<{ subjectId: string | null; kind: string; name: string; vehicle: string }>

/** The reports whose driver or vehicle gets a further ride by a draft that does not answer them. */
function reportsAgainst(
  changes: readonly RideChange[],
  draft: Draft,
  reports: readonly TroubleReport[],
): TroubleReport[] {
  const crewOf = (seat: Seat | null): (string | null)[] => (seat ? [seat.vehicleId, seat.driverId] : [])
  const given = changes.flatMap(({ before, after }) =>
    crewOf(after).filter((id) => id !== null && !crewOf(before).includes(id)),
  )
  return reports.filter(({ subjectId }) => given.includes(subjectId) && subjectId !== draft.outage?.subjectId)
}

/** A key of the messages of cars, with its values. */
export type CarWarning = { readonly key: string; readonly values: Readonly<Record<string, string | number>> }

/** All that speaks against a draft, however it was made. The dispatcher may carry it out all the same. */
export function warningsOf(plan: CarPlan, draft: Draft, reports: readonly TroubleReport[] = []): CarWarning[] {
  const trips = tripsAfter(plan, draft)
  const changes = rideChanges(plan, draft)
  const warnings = reportsAgainst(changes, draft, reports).map(
    ({ kind, name, vehicle }): CarWarning => ({ key: "report.stillGiven", values: { kind, name, vehicle } }),
  )
  const warn = (key: string, values: CarWarning["values"]): number => warnings.push({ key: `warnings.${key}`, values })
  for (const change of changes) {
    const { after, before, ...key } = change
    if (!after) continue
    const ride = rideOf(withPut(plan, draft), key)
    const who = whoOf(ride.request)
    const { early, late, long } = strainOf(ride, [after.pickUp, after.dropOff])
    if (early > 0) warn("early", { who, minutes: ride.wanted - after.pickUp.at })
    if (late > 0 && ride.due !== null) warn("overdue", { who, minutes: late })
    if (late > 0 && ride.due === null) warn("late", { who, minutes: after.pickUp.at - ride.wanted })
    if (long > 0) warn("long", { who, minutes: after.dropOff.at - after.pickUp.at })
    if (after.pickUp.at < plan.now && after.pickUp.at !== before?.pickUp.at) warn("past", { who })
    if (isAtShortNotice(plan, draft, change))
      warnings.push({ key: SHORT_NOTICE, values: { who, minutes: NOTICE_MINUTES } })
    const twice = ridesTwice(plan, trips, key, after)
    for (const name of twice) warn("twice", { who: name })
    for (const { name, until } of findRidersAway(plan, trips, key)) {
      const day = dayIn(plan, until) === dayIn(plan, after.pickUp.at) ? "" : `${dayIn(plan, until)} `
      if (!twice.includes(name)) warn("away", { who: name, time: day + timeOf(fromMinutes(until), plan.zone) })
    }
  }
  for (const { id, name } of plan.drivers.filter(({ id }) => draft.put.some(({ driverId }) => driverId === id))) {
    const minutes = longestStint(
      plan,
      trips.filter(({ driverId }) => driverId === id),
    )
    if (minutes > LEGAL_REST.after) warn("rest", { who: name, minutes })
  }
  return warnings
}
