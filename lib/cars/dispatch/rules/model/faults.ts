import type { RequestFault, RideRequest, Stop, Vehicle } from "../../schema"
import { TOLERANCE } from "../search/timeline"
import { directMinutes, earliestEnd, type NamedLeg } from "./legs"
import { minutesBetween, type Roads } from "./roads"

const isAmount = (value: number): boolean => Number.isFinite(value) && value >= 0

const hasNumbers = ({ from, to, service = 0, wish = 0 }: Stop): boolean =>
  Number.isFinite(from) && Number.isFinite(to) && Number.isFinite(wish) && isAmount(service)

function legFault(roads: Roads, { name, leg }: NamedLeg, vehicles: readonly Vehicle[]): RequestFault | null {
  const { pickUp, dropOff, maxRide = Infinity } = leg
  if (!hasNumbers(pickUp) || !hasNumbers(dropOff) || !(maxRide >= 0)) return { code: "bad_number" }
  if (pickUp.to < pickUp.from) return { code: "window_reversed", leg: name, kind: "pickUp" }
  if (dropOff.to < dropOff.from) return { code: "window_reversed", leg: name, kind: "dropOff" }
  const drive = minutesBetween(roads, pickUp.place, dropOff.place)
  if (drive === Infinity) return { code: "no_travel_time", from: pickUp.place, to: dropOff.place }
  const base = vehicles[0]?.base
  if (base !== undefined && vehicles.every((car) => minutesBetween(roads, car.base, pickUp.place) === Infinity))
    return { code: "no_travel_time", from: base, to: pickUp.place }
  if (base !== undefined && vehicles.every((car) => minutesBetween(roads, dropOff.place, car.base) === Infinity))
    return { code: "no_travel_time", from: dropOff.place, to: base }
  const service = pickUp.service ?? 0
  const has = dropOff.to - pickUp.from - service
  if (drive > has + TOLERANCE) return { code: "too_little_time", needs: drive, has: Math.max(0, has) }
  const shortest = Math.max(drive, dropOff.from - pickUp.to - service)
  return shortest > maxRide + TOLERANCE ? { code: "ride_limit", needs: shortest, has: maxRide } : null
}

/** What keeps the `open` legs of a request from being planned, whatever else the day holds. */
export function faultOf(
  roads: Roads,
  request: RideRequest,
  open: readonly NamedLeg[],
  vehicles: readonly Vehicle[],
): RequestFault | null {
  const { load, out, back } = request
  if (!isAmount(load)) return { code: "bad_number" }
  for (const leg of open) {
    const fault = legFault(roads, leg, vehicles)
    if (fault) return fault
  }
  if (back && open.length === 2) {
    const latestStart = Math.min(back.pickUp.to, back.dropOff.to - directMinutes(roads, back))
    if (earliestEnd(roads, out) > latestStart + TOLERANCE) return { code: "back_before_out" }
  }
  if (vehicles.length === 0) return { code: "no_vehicle" }
  const seats = vehicles.reduce((most, car) => Math.max(most, car.seats), 0)
  return load > seats ? { code: "group_too_large", load, seats } : null
}
