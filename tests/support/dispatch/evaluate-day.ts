// Holds trips and tours against their problem. It uses nothing of the engine but its types.
import type { DispatchProblem, RideRequest, Travel, Trip, TripStop, Vehicle } from "@/lib/cars/dispatch/schema"
import type { TourPlan, TourProblem } from "@/lib/cars/dispatch/schema/tours"

type Demand = (holds: boolean, fault: string) => void

const between = (travel: Travel, table: "minutes" | "metres", from: string, to: string): number =>
  travel[table][travel.places.indexOf(from)]?.[travel.places.indexOf(to)] ?? Infinity

function areApart(a: RideRequest, b: RideRequest): boolean {
  const names = (list: readonly string[] | undefined, other: RideRequest): boolean => (list ?? []).includes(other.id)
  if (names(a.alsoWith, b) || names(b.alsoWith, a)) return false
  return Boolean(a.alone || b.alone) || a.group !== b.group || names(a.notWith, b) || names(b.notWith, a)
}

function checkTrip(problem: DispatchProblem, car: Vehicle, trip: Trip, demand: Demand): void {
  const { travel, rules = {} } = problem
  demand(trip.leaves >= car.from && trip.returns <= car.to, `${car.id} is out beyond its hours`)
  demand(
    !car.away?.some(({ from, to }) => from < trip.returns && trip.leaves < to),
    `${car.id} drives while it is away`,
  )
  const aboard = new Map<RideRequest, number>()
  const awaited = new Set<RideRequest>()
  let place = car.base
  let free = trip.leaves
  let metres = 0
  for (const { request, leg, kind, begin } of trip.stops) {
    const asked = problem.requests.find(({ id }) => id === request) as RideRequest
    const stop = (asked[leg] as RideRequest["out"])[kind]
    const ready = kind === "pickUp" && aboard.size === 0 && place !== stop.place ? (rules.readyMinutes ?? 0) : 0
    demand(begin >= free + between(travel, "minutes", place, stop.place) + ready, `${car.id} is late for ${request}`)
    demand(begin >= stop.from && begin <= stop.to, `the ${kind} of ${request} misses its window`)
    for (const other of awaited)
      demand(stop.place === other.out.dropOff.place, `${car.id} does not wait for ${other.id}`)
    metres += between(travel, "metres", place, stop.place)
    place = stop.place
    free = begin + (stop.service ?? 0)
    if (kind === "pickUp") {
      for (const other of aboard.keys()) demand(!areApart(asked, other), `${request} shares with ${other.id}`)
      demand(asked.vehicles?.includes(car.id) ?? true, `${request} may not use ${car.id}`)
      aboard.set(asked, free)
      awaited.delete(asked)
      demand([...aboard.keys()].reduce((sum, { load }) => sum + load, 0) <= car.seats, `${car.id} is too full`)
      continue
    }
    demand(begin - (aboard.get(asked) ?? NaN) <= (asked[leg]?.maxRide ?? Infinity), `${request} rides too long`)
    aboard.delete(asked)
    if (asked.carWaits && asked.back && leg === "out") awaited.add(asked)
  }
  demand(aboard.size + awaited.size === 0, `${car.id} comes home before its work is done`)
  demand(trip.returns >= free + between(travel, "minutes", place, car.base), `${car.id} cannot be back in time`)
  demand(trip.metres === metres + between(travel, "metres", place, car.base), `the distance of ${car.id} is wrong`)
}

/** The driver rests on the road when the time is up, and at the end of a way where time is left. */
function checkRests({ travel, rules }: DispatchProblem, car: Vehicle, trips: readonly Trip[], demand: Demand): void {
  const rest = rules?.rest
  if (!rest) return
  let driven = 0
  let last = { place: car.base, begin: -Infinity }
  for (const trip of trips)
    for (const next of [
      { place: car.base, begin: trip.leaves },
      ...trip.stops,
      { place: car.base, begin: trip.returns },
    ]) {
      const drive = between(travel, "minutes", last.place, next.place)
      let standing = next.begin - last.begin - drive
      for (driven += drive; driven > rest.after; driven -= rest.after) {
        standing -= rest.minutes
        demand(standing >= 0 || trip.fixed === true, `the driver of ${car.id} does not rest`)
      }
      if (standing >= rest.minutes) driven = 0
      last = next
    }
}

/** Every rule that the trips break, in words. All requests but `unserved` must be served whole. */
export function faultsOfDay(problem: DispatchProblem, trips: readonly Trip[], unserved: readonly string[]): string[] {
  const faults: string[] = []
  const demand: Demand = (holds, fault) => void (holds || faults.push(fault))
  demand(
    trips.every(({ vehicle }) => problem.vehicles.some(({ id }) => id === vehicle)),
    "a trip has no car",
  )
  for (const car of problem.vehicles) {
    const own = trips.filter(({ vehicle }) => vehicle === car.id).sort((a, b) => a.leaves - b.leaves)
    for (const [index, trip] of own.entries()) {
      demand(trip.leaves >= (own[index - 1]?.returns ?? -Infinity), `${car.id} is on two trips at once`)
      if (!trip.fixed) checkTrip(problem, car, trip, demand)
    }
    checkRests(problem, car, own, demand)
  }
  const stops: TripStop[] = trips.flatMap((trip) => trip.stops)
  for (const { id, back, out } of problem.requests) {
    const own = stops.filter(({ request }) => request === id)
    demand(own.length === (unserved.includes(id) ? 0 : back ? 4 : 2), `${id} has ${own.length} stops`)
    const arrives = own.find(({ leg, kind }) => leg === "out" && kind === "dropOff")?.begin ?? -Infinity
    const fetched = own.find(({ leg, kind }) => leg === "back" && kind === "pickUp")?.begin ?? Infinity
    demand(arrives + (out.dropOff.service ?? 0) <= fetched, `${id} is fetched before arriving`)
  }
  return faults
}

/** Every rule that the tours break, for teams with a base and places with travel times. */
export function faultsOfTours({ travel, teams, stops }: TourProblem, { tours, unplaced }: TourPlan): string[] {
  const faults: string[] = []
  const demand: Demand = (holds, fault) => void (holds || faults.push(fault))
  const counted = [...tours.flatMap((tour) => tour.stops), ...unplaced.map(({ stop }) => stop)]
  demand(
    counted.sort().join() ===
      stops
        .map(({ id }) => id)
        .sort()
        .join(),
    "a stop is lost or doubled",
  )
  for (const tour of tours) {
    const { base = "", days } = teams.find(({ id }) => id === tour.team) as TourProblem["teams"][number]
    let place = base
    let time = 0
    for (const [index, id] of tour.stops.entries()) {
      const stop = stops.find((own) => own.id === id) as TourProblem["stops"][number]
      time += between(travel, "minutes", place, stop.place ?? "")
      demand(tour.arrivals[index] === time, `${id} is reached at ${time}`)
      demand(
        (stop.teams?.includes(tour.team) ?? true) && (stop.days?.includes(tour.day) ?? true),
        `${id} is in a wrong tour`,
      )
      time += stop.minutes
      place = stop.place ?? ""
    }
    time += between(travel, "minutes", place, base)
    demand(tour.minutes === time, `the tour of ${tour.team} takes ${time}`)
    demand(time <= (days.find(({ day }) => day === tour.day)?.minutes ?? 0), `the day of ${tour.team} is too long`)
  }
  return faults
}
