import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import type { HeardArrangements } from "@/lib/session/itineraries/rules/arrangements"
import { type TripContext, tripNewsSince } from "../rules/arrangements"
import { wayThrough } from "../rules/onward"
import type { Trip } from "../schema/trip"
import { fleetDetailsOf } from "./fleet"
import { holdsIn } from "./plan"
import { requestsOf } from "./requests"
import { tripsOf } from "./trips"

type StoredTrips = { readonly context: TripContext; readonly trips: readonly Trip[] }

/** The trips that riders and drivers have been promised, as they are stored. The trips and rides with these `keys` are read even if they are over. Callers check permissions. */
export async function loadPromisedTrips(tx: Tx, now: Date, keys: readonly string[] = []): Promise<StoredTrips> {
  const { zone } = await officeSettingsOf(tx)
  // A key begins with the id of its trip or its request.
  const ids = [...new Set(keys.flatMap((key) => key.split(" ", 1)))]
  const broken = await tx.tripStop.findMany({
    where: { brokenOff: true, trip: { startsAt: { gt: fromMinutes(toMinutes(now) - 2 * DAY) } } },
    select: { requestId: true },
  })
  const ofRequests = { stops: { some: { requestId: { in: [...ids, ...broken.map(({ requestId }) => requestId)] } } } }
  const again = { id: { in: ids } }
  const trips = await tripsOf(tx, { state: { not: "CANCELLED" }, OR: [{ endsAt: { gt: now } }, ofRequests, again] })
  const time = { zone, now: toMinutes(now) }
  if (trips.length + ids.length === 0)
    return { trips, context: { ...time, requests: [], places: [], holds: [], vehicles: [], drivers: [] } }
  const stops = trips.flatMap((trip) => trip.stops)
  const asked = [...ids, ...stops.map(({ requestId }) => requestId)]
  const requests = await requestsOf(tx, { id: { in: asked } })
  const passed = wayThrough({ requests }, stops).map(({ placeId }) => placeId)
  const places = await tx.place.findMany({ where: { id: { in: passed } } })
  const failures = stops.filter(({ brokenOff }) => brokenOff).map(({ at }) => ({ from: at, to: at + 1 }))
  const holds = failures.length > 0 ? await holdsIn(tx, failures) : []
  return { trips, context: { ...(await fleetDetailsOf(tx)), ...time, requests, places, holds } }
}

export const schedulePart: SchedulePart = {
  noun: "cars",
  async compare({ tx, now }, heard) {
    const places = await tx.participation.findMany({
      where: { id: { in: [...heard.keys()] } },
      select: { id: true, personId: true },
    })
    const ofPersons: HeardArrangements = new Map(
      places.map(({ id, personId }) => [personId, heard.get(id) ?? new Map()]),
    )
    const keys = [...heard.values()].flatMap((values) => [...values.keys()])
    const { context, trips } = await loadPromisedTrips(tx, now, keys)
    const news = tripNewsSince(ofPersons, context, trips)
    return new Map(places.map(({ id, personId }) => [id, news.get(personId) ?? []]))
  },
}
