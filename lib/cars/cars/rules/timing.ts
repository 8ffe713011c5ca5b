import type { CarPlan, PlannedTrip, Stop } from "../schema/trip"
import { minutesAt } from "./needs"
import { type Ride, rideOf, stopsOf } from "./rides"
import { driveIn, drivesOf, metresOf } from "./roads"

/** Times that people are told are multiples of so many minutes away from what they asked for. */
export const STEP = 5

/** When the car drives on from a stop. */
export function leaves(plan: CarPlan, stop: Stop | undefined): number {
  return stop ? stop.at + minutesAt(plan.requests.find(({ id }) => id === stop.requestId) ?? {}, stop) : 0
}

/** A trip through these stops, which leaves the base just in time and drives straight back. */
export function tripThrough(
  plan: CarPlan,
  head: Pick<PlannedTrip, "id" | "vehicleId" | "driverId">,
  stops: readonly Stop[],
): PlannedTrip {
  const drives = drivesOf(plan, stops)
  const from = (stops[0]?.at ?? 0) - (drives[0]?.minutes ?? 0)
  const to = Math.max(from + 1, leaves(plan, stops.at(-1)) + (drives.at(-1)?.minutes ?? 0))
  return { id: head.id, vehicleId: head.vehicleId, driverId: head.driverId, from, to, stops }
}

/** The same stops, each as early as the drive and the doors allow. None is earlier than the time that it has, which may be that of a delay. */
export function driven(plan: CarPlan, stops: readonly Stop[]): Stop[] {
  const timed: Stop[] = []
  for (const stop of stops) {
    const last = timed.at(-1)
    const reached = last ? leaves(plan, last) + (driveIn(plan, last.placeId, stop.placeId)?.minutes ?? 0) : stop.at
    timed.push({ ...stop, at: Math.max(stop.at, reached) })
  }
  return timed
}

/** The two stops of a ride that begins at this minute. `driven` gives the second its time. */
export const stopsFor = ({ requestId, leg, fromId, toId }: Ride, at: number): [Stop, Stop] => [
  { requestId, leg, kind: "PICK_UP", placeId: fromId, at },
  { requestId, leg, kind: "DROP_OFF", placeId: toId, at },
]

/** By how many minutes a ride on these stops breaks the office's rule. */
export function strainOf(ride: Ride, stops: readonly Stop[]): { early: number; late: number; long: number } {
  const found = stopsOf({ stops }, ride)
  if (!found) return { early: 0, late: 0, long: 0 }
  const { pickUp, dropOff } = found
  const late = ride.due === null ? pickUp.at - ride.latest : dropOff.at - ride.due
  return {
    early: Math.max(0, ride.earliest - pickUp.at),
    late: Math.max(0, late),
    long: Math.max(0, dropOff.at - pickUp.at - ride.longest),
  }
}

type Route = { readonly stops: readonly Stop[]; readonly to?: number }

/** Lower is better: broken rules first, then moved promises, then the length of the drive. */
function burdenOf(plan: CarPlan, stops: readonly Stop[], promised: readonly Stop[]): number {
  let burden = metresOf(plan, stops) / 1000
  for (const stop of stops.filter(({ kind }) => kind === "PICK_UP")) {
    const ride = rideOf(plan, stop)
    const { early, late, long } = strainOf(ride, stops)
    const promise = stopsOf({ stops: promised }, stop)?.pickUp.at
    const moved = promise === undefined ? Math.abs(stop.at - ride.wanted) : 10 * Math.abs(stop.at - promise)
    burden += 50 * (early + 2 * late + long) + moved
  }
  return burden
}

/** By how many minutes a trip is late on its way to the nth stop, or after the last one to the base. Before a pick-up, a car may just be waiting. */
function delayBefore(plan: CarPlan, { stops, to }: Route, nth: number): number {
  const [last, next] = [stops[nth - 1], stops[nth]]
  const end = next ? next.at : to
  if (!last || end === undefined || next?.kind === "PICK_UP") return 0
  const drive = driveIn(plan, last.placeId, next?.placeId ?? plan.rule.baseId)?.minutes ?? 0
  return Math.max(0, end - leaves(plan, last) - drive)
}

/**
 * The ways to take a ride into a trip, best first. The riders may be fetched earlier than they asked, but no stop of the trip is, and a delay stays.
 * `after`: so many of the trip's stops stay in front.
 */
export function insertions(plan: CarPlan, route: Route, ride: Ride, after: number): Stop[][] {
  const { stops } = route
  const [pickUp, dropOff] = stopsFor(ride, ride.wanted)
  const ways: Stop[][] = []
  for (let first = after; first <= stops.length; first++) {
    const next = stops[first]
    const inTime = next
      ? next.at - minutesAt(ride.request, pickUp) - (driveIn(plan, ride.fromId, next.placeId)?.minutes ?? 0)
      : ride.wanted
    const before = stops[first - 1]
    const times = [ride.wanted, inTime, before?.at ?? ride.wanted].map((at) => Math.min(at, ride.wanted))
    const delay = delayBefore(plan, route, first)
    const soonest =
      before && delay > 0
        ? leaves(plan, before) + delay + (driveIn(plan, before.placeId, ride.fromId)?.minutes ?? 0)
        : 0
    for (const at of new Set((ride.leg === "BACK" ? [ride.wanted] : times).map((time) => Math.max(time, soonest))))
      for (let second = first; second <= stops.length; second++) {
        const between = stops.slice(first, second)
        ways.push(
          driven(plan, [
            ...stops.slice(0, first),
            { ...pickUp, at },
            ...between,
            { ...dropOff, at },
            ...stops.slice(second),
          ]),
        )
      }
  }
  return ways
    .map((way) => ({ way, burden: burdenOf(plan, way, stops) }))
    .sort((a, b) => a.burden - b.burden)
    .map(({ way }) => way)
}
