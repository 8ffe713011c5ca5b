import { uncovered } from "@/lib/kernel/interval"
import type { DispatchProblem, PromisedTrip, Vehicle } from "../../schema"
import { minutesBetween, type Roads } from "./roads"

/** A stretch of time in which a car is free. It begins and ends at the car's base, and gets one route. */
export type Shift = {
  readonly vehicle: Vehicle
  readonly from: number
  readonly to: number
  readonly seats: number
  readonly maxMinutes: number
  /** The minutes at the wheel, without a rest, with which the fixed trip before it ends and the one after it begins. */
  readonly drivenBefore: number
  readonly drivenAfter: number
}

/** The minutes at the wheel of a trip, in stretches between the halts that are long enough for a rest. */
function stretchesOf(roads: Roads, trip: PromisedTrip, base: string, restMinutes: number): number[] {
  const stretches = [0]
  let last = { place: base, begin: trip.leaves }
  for (const stop of [...trip.stops, { place: base, begin: trip.returns }]) {
    const drive = Math.min(minutesBetween(roads, last.place, stop.place), Math.max(0, stop.begin - last.begin))
    stretches.push((stretches.pop() as number) + drive)
    if (stop.begin - last.begin - drive >= restMinutes) stretches.push(0)
    last = stop
  }
  return stretches
}

/** The hours of each car, less its times away and its fixed trips. */
export function shiftsOf(roads: Roads, { vehicles, previous = [], rules }: DispatchProblem): Shift[] {
  const rest = rules?.rest
  return vehicles.flatMap((vehicle) => {
    const fixed = previous.filter((trip) => trip.fixed && trip.vehicle === vehicle.id)
    const taken = [...(vehicle.away ?? []), ...fixed.map(({ leaves, returns }) => ({ from: leaves, to: returns }))]
    const driven = (trip: PromisedTrip | undefined, end: 0 | -1): number =>
      trip && rest ? Math.min(rest.after, stretchesOf(roads, trip, vehicle.base, rest.minutes).at(end) ?? 0) : 0
    const free = uncovered(
      vehicle,
      taken.filter(({ from, to }) => from < to),
    )
    return free.map(({ from, to }) => ({
      vehicle,
      from,
      to,
      seats: vehicle.seats,
      maxMinutes: vehicle.maxMinutes ?? Infinity,
      drivenBefore: driven(
        fixed.find((trip) => trip.returns === from),
        -1,
      ),
      drivenAfter: driven(
        fixed.find((trip) => trip.leaves === to),
        0,
      ),
    }))
  })
}
