import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { Prisma } from "@/lib/generated/prisma/client"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { rowVersions } from "@/lib/session/itineraries/queries/own-state"
import type { HeardArrangements } from "@/lib/session/itineraries/rules/arrangements"
import { type TripContext, tripArrangements, tripNewsSince } from "../rules/arrangements"
import { wayThrough } from "../rules/onward"
import { keyOf } from "../rules/rides"
import type { Trip } from "../schema/trip"
import { fleetDetailsOf } from "./fleet"
import { holdsIn } from "./plan"
import { requestsOf } from "./requests"
import { tripsOf } from "./trips"

type StoredTrips = { readonly context: TripContext; readonly trips: readonly Trip[] }

/** The trips that riders and drivers have been promised, as they are stored. The trips and rides with these `keys` are read even if they are over. Callers check permissions. */
export async function loadPromisedTrips(tx: Tx, now: Date, keys: readonly string[] = []): Promise<StoredTrips> {
  // A key begins with the id of its trip or its request.
  const ids = [...new Set(keys.flatMap((key) => key.split(" ", 1)))]
  const broken = await tx.tripStop.findMany({
    where: { brokenOff: true, trip: { startsAt: { gt: fromMinutes(toMinutes(now) - 2 * DAY) } } },
    select: { requestId: true },
  })
  const ofRequests = { stops: { some: { requestId: { in: [...ids, ...broken.map(({ requestId }) => requestId)] } } } }
  const again = { id: { in: ids } }
  const trips = await tripsOf(tx, { state: { not: "CANCELLED" }, OR: [{ endsAt: { gt: now } }, ofRequests, again] })
  return { trips, context: await loadContext(tx, now, trips, ids) }
}

/** What words these trips, and the requests with these further `ids`. */
async function loadContext(
  tx: Tx,
  now: Date,
  trips: readonly Trip[],
  ids: readonly string[] = [],
): Promise<TripContext> {
  const time = { zone: (await officeSettingsOf(tx)).zone, now: toMinutes(now) }
  if (trips.length + ids.length === 0)
    return { ...time, requests: [], places: [], holds: [], vehicles: [], drivers: [] }
  const stops = trips.flatMap((trip) => trip.stops)
  const asked = [...ids, ...stops.map(({ requestId }) => requestId)]
  const requests = await requestsOf(tx, { id: { in: asked } })
  const passed = wayThrough({ requests }, stops).map(({ placeId }) => placeId)
  const places = await tx.place.findMany({ where: { id: { in: passed } } })
  const failures = stops.filter(({ brokenOff }) => brokenOff).map(({ at }) => ({ from: at, to: at + 1 }))
  const holds = failures.length > 0 ? await holdsIn(tx, failures) : []
  return { ...(await fleetDetailsOf(tx)), ...time, requests, places, holds }
}

/** A page shows so many rides and trips. */
const MOST_SHOWN = 12

/** Somebody's next rides and trips. As in messages, what is reported as done is over. */
async function readOfPerson(tx: Tx, personId: string, now: Date): Promise<Arrangement[]> {
  const trips = await tripsOf(tx, {
    state: { in: ["PLANNED", "UNDER_WAY"] },
    endsAt: { gt: now },
    OR: [{ driver: { personId } }, { stops: { some: { request: { riders: { some: { personId } } } } } }],
  })
  const arrived = new Set(trips.flatMap(({ ticks = [] }) => ticks.filter(({ kind }) => kind === "DROP_OFF").map(keyOf)))
  const own = tripArrangements(await loadContext(tx, now, trips), trips).get(personId) ?? []
  return own
    .filter(({ key }) => !arrived.has(key))
    .sort((a, b) => a.at - b.at)
    .slice(0, MOST_SHOWN)
}

export const schedulePart: SchedulePart = {
  noun: "cars",
  stamp: (now) => Prisma.sql`
    SELECT concat_ws(' ', trip.xmin, ${rowVersions("TripStop", '"tripId" = trip.id')}, ${rowVersions("StopTick", '"tripId" = trip.id')},
      ${rowVersions("Vehicle", 'id = trip."vehicleId"')},
      ${rowVersions("Person", 'id = (SELECT "personId" FROM "Driver" WHERE id = trip."driverId")')})
    FROM (SELECT "tripId" AS id FROM "CarRider" JOIN "TripStop" USING ("requestId") WHERE "personId" = place."personId" AND at > ${now}
      UNION SELECT trip.id FROM "Driver" driver JOIN "Trip" trip ON trip."driverId" = driver.id
        WHERE driver."personId" = place."personId" AND trip."endsAt" > ${now}) mine JOIN "Trip" trip USING (id) ORDER BY id`,
  readOfPerson,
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
