import type { DayTrips, LegName, PromisedTrip, Ride, RideChange, Trip, TripStop } from "../schema"
import { type OpenLeg, ridesOf } from "./model/jobs"
import { rideKey } from "./model/legs"
import { jobOfNode, type Model } from "./model/model"
import { metresBetween } from "./model/roads"
import type { Shift } from "./model/shifts"
import { officeCost } from "./search/office"
import type { Routes } from "./search/routes"
import { TOLERANCE } from "./search/timeline"

/** Adds the distances. A way that is not known, which only a fixed trip can have, counts as nothing. */
function measured({ roads, problem }: Model, trip: PromisedTrip, restsBefore: readonly number[]): Trip {
  const base = problem.vehicles.find(({ id }) => id === trip.vehicle)?.base ?? trip.stops[0]?.place ?? ""
  let metres = 0
  let emptyMetres = 0
  let rides = 0
  let last = base
  for (const { place, kind } of [...trip.stops, { place: base, kind: "dropOff" }]) {
    const way = metresBetween(roads, last, place)
    if (way < Infinity) metres += way
    if (way < Infinity && rides === 0) emptyMetres += way
    rides += kind === "pickUp" ? 1 : -1
    last = place
  }
  return { ...trip, metres, emptyMetres, restsBefore }
}

function tripsOfShift(routes: Routes, shift: number): Trip[] {
  const { model, work } = routes
  const size = work.stage(shift, routes.routes[shift]?.order() ?? [])
  if (size === 2) return []
  work.fits(shift, size)
  officeCost(work, shift, size)
  const { line, times, drive, rests } = work
  const vehicle = (model.shifts[shift] as Shift).vehicle.id
  const trips: Trip[] = []
  let leaves = times[0] as number
  let stops: TripStop[] = []
  let restsBefore: number[] = []
  for (let point = 1; point < line.size; point++) {
    const node = line.node[point] as number
    for (let rest = 0; rest < (rests[point] as number); rest++) restsBefore.push(stops.length)
    if (node !== line.node[0]) {
      const { name, leg } = model.rides[node >> 1] as OpenLeg
      const kind = node & 1 ? "dropOff" : "pickUp"
      const request = jobOfNode(model, node).request.id
      stops.push({ request, leg: name, kind, place: leg[kind].place, begin: times[point] as number })
      continue
    }
    const free = (times[point - 1] as number) + (model.service[line.node[point - 1] as number] as number)
    const returns = free + (drive[point] as number) + (rests[point] as number) * (model.rules.rest?.minutes ?? 0)
    trips.push(measured(model, { vehicle, leaves, returns, stops }, restsBefore))
    leaves = times[point] as number
    stops = []
    restsBefore = []
  }
  return trips
}

const isSame = (a: Ride | null, b: Ride | null): boolean =>
  a !== null &&
  a.vehicle === b?.vehicle &&
  Math.abs(a.pickUp - b.pickUp) <= TOLERANCE &&
  Math.abs(a.dropOff - b.dropOff) <= TOLERANCE

function changesOf(previous: readonly PromisedTrip[], trips: readonly PromisedTrip[]): RideChange[] {
  const before = ridesOf(previous)
  const after = ridesOf(trips)
  const rides = new Map<string, { request: string; leg: LegName }>()
  for (const { stops } of [...trips, ...previous])
    for (const { request, leg } of stops) rides.set(rideKey(request, leg), { request, leg })
  return [...rides]
    .map(([key, ride]) => ({ ...ride, before: before.get(key) ?? null, after: after.get(key) ?? null }))
    .filter((change) => !isSame(change.before, change.after))
}

/** The trips of the routes and the fixed ones, by car and time. `previous` is what the caller knows: the changes count from it. */
export function dayTripsOf(routes: Routes, previous: readonly PromisedTrip[] = []): DayTrips {
  const { model } = routes
  const wasFixed = (trip: PromisedTrip): boolean =>
    previous.some(({ fixed, vehicle, leaves }) => fixed && vehicle === trip.vehicle && leaves === trip.leaves)
  const kept = (model.problem.previous ?? [])
    .filter((trip) => trip.fixed)
    .map((trip) => measured(model, { ...trip, fixed: wasFixed(trip) }, []))
  const rank = new Map(model.problem.vehicles.map(({ id }, index) => [id, index]))
  const trips = [...kept, ...model.shifts.flatMap((_, shift) => tripsOfShift(routes, shift))].sort(
    (a, b) => (rank.get(a.vehicle) ?? rank.size) - (rank.get(b.vehicle) ?? rank.size) || a.leaves - b.leaves,
  )
  return { trips, metres: trips.reduce((sum, trip) => sum + trip.metres, 0), changes: changesOf(previous, trips) }
}

/** The requests that are in a car with this one at some time. */
export function companionsOf(trips: readonly PromisedTrip[], request: string): string[] {
  const companions = new Set<string>()
  for (const { stops } of trips) {
    const aboard = new Set<string>()
    for (const stop of stops) {
      if (stop.kind === "pickUp") aboard.add(stop.request)
      else aboard.delete(stop.request)
      if (aboard.has(request)) for (const other of aboard) companions.add(other)
    }
  }
  return [...companions].filter((other) => other !== request)
}
