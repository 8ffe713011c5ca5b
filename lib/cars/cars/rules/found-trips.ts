import type { PromisedTrip } from "@/lib/cars/dispatch/schema"
import { isSame } from "@/lib/kernel/same"
import type { Draft, PlannedTrip, Stop } from "../schema/trip"
import { doorByDoor } from "./door-order"
import type { Posed } from "./problem"
import { isRide, tripOf } from "./rides"

/** The trips that the search has found, as a draft. A trip that keeps some of its riders keeps its number. */
export function draftOf({ driverIds, rides, movable }: Posed, found: readonly PromisedTrip[]): Draft {
  const searched = found.map(
    ({ vehicle, leaves, returns, stops }): PlannedTrip => ({
      id: "",
      vehicleId: vehicle,
      driverId: driverIds.get(vehicle) ?? null,
      from: leaves,
      to: Math.max(returns, leaves + 1),
      stops: stops.map(
        ({ request, leg, kind, place, begin }): Stop => ({
          requestId: request,
          leg: rides.get(request)?.[leg === "out" ? 0 : 1]?.leg ?? "OUT",
          kind: kind === "pickUp" ? "PICK_UP" : "DROP_OFF",
          placeId: place,
          at: begin,
        }),
      ),
    }),
  )
  const unpromised = [...rides.values()].flat().filter((ride) => !tripOf(movable, ride))
  const trips = searched.map((trip) => ({ ...trip, stops: doorByDoor(trip.stops, unpromised) }))
  const isKept = (trip: PlannedTrip, old: PlannedTrip): boolean =>
    trip.vehicleId === old.vehicleId && isSame(trip.stops, old.stops)
  const spare = new Set(movable.filter((old) => !trips.some((trip) => isKept(trip, old))))
  const put = trips
    .filter((trip) => !movable.some((old) => isKept(trip, old)))
    .map((trip) => {
      const kin = [...spare].filter(({ stops }) => stops.some((stop) => trip.stops.some(isRide(stop))))
      const old = kin.find(({ vehicleId }) => vehicleId === trip.vehicleId) ?? kin[0]
      if (old) spare.delete(old)
      return { ...trip, id: old?.id ?? "" }
    })
  return { put, cancel: [...spare].map(({ id }) => id) }
}
