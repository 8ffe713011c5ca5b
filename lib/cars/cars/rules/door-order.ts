// The search knows no way within a place, so it calls at the houses of one street in any order.

import { groupedBy } from "@/lib/kernel/grouped"
import { PRIVATE_ORIGIN } from "../schema/request"
import type { Stop } from "../schema/trip"
import { houseAndPhone } from "./contact"
import { isOwnDoor, minutesAt } from "./needs"
import { isRide, type Ride } from "./rides"
import { strainOf } from "./timing"

type Door = { readonly stop: Stop; readonly ride: Ride; readonly house: string }

/** The stop as the door of a veteran; null for any other. */
function doorAt(stop: Stop, rides: readonly Ride[]): Door | null {
  const ride = rides.find(isRide(stop))
  if (ride?.request.originKind !== PRIVATE_ORIGIN || !isOwnDoor(ride.request, stop)) return null
  return { stop, ride, house: houseAndPhone(ride.request.contact).house.normalize("NFKC").replace(/\s/g, "") }
}

/** The stops of these doors in this order, each after the minutes of the one before. */
function timedFrom(start: number, doors: readonly Door[]): Stop[] {
  let next = start
  return doors.map(({ stop, ride }) => {
    const at = next
    next += minutesAt(ride.request, stop)
    return { ...stop, at }
  })
}

/**
 * Puts doors that follow each other at one place in the order of their addresses, or failing that each household together. No ride
 * breaks the office's rule by more for it. Only `rides` are moved, so a promised time stays.
 */
export function doorByDoor(stops: readonly Stop[], rides: readonly Ride[]): Stop[] {
  const doors = stops.map((stop) => doorAt(stop, rides))
  let start = 0
  const runs = groupedBy([...doors.entries()], ([nth, door]) => {
    const last = doors[nth - 1]?.stop
    if (!door || last?.placeId !== door.stop.placeId || last.kind !== door.stop.kind) start = nth
    return start
  })
  let ordered = [...stops]
  for (const [first, entries] of runs) {
    const run = entries.flatMap(([, door]) => door ?? [])
    if (run.length < 2) continue
    const isNoWorse = (tried: readonly Stop[]): boolean =>
      run.every(({ ride }) => {
        const was = strainOf(ride, stops)
        const is = strainOf(ride, tried)
        return is.early <= was.early && is.late <= was.late && is.long <= was.long
      })
    const byAddress = run.toSorted((a, b) => a.house.localeCompare(b.house, "zh", { numeric: true }))
    const households = [...groupedBy(run, ({ house }) => house).values()]
    const before = ordered
    ordered =
      [byAddress, byAddress.toReversed(), households.flat(), households.toReversed().flat()]
        .map((order) => [
          ...before.slice(0, first),
          ...timedFrom(stops[first]?.at ?? 0, order),
          ...before.slice(first + run.length),
        ])
        .find(isNoWorse) ?? before
  }
  return ordered
}
