import { fleetOf } from "@/lib/cars/cars/queries/fleet"
import { daySpan } from "@/lib/cars/cars/queries/plan"
import { type CarReader, carReaderOf } from "@/lib/cars/cars/queries/reader"
import type { Fleet } from "@/lib/cars/cars/schema/fleet"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { monthsAfter } from "@/lib/kernel/when/period"
import type { Zone } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import type { Price } from "../rules/price"
import { TROUBLES } from "../schema/driver"
import type { TripSheet } from "../schema/register"
import { type CarAccountAccess, carAccountAccessOf } from "./access"
import { pricesOf } from "./prices"
import { sheetOf, sheetsOf } from "./sheets"

/** A filter for the instants of a year ("2027") or a month ("2027-03"). */
export function instantsIn(period: number | string, zone: Zone): { gte: Date; lt: Date } {
  const [year, month] = String(period).split("-")
  const first = `${year}-${month ?? "01"}-01`
  const startOf = (day: string): Date => fromMinutes(daySpan(day, zone).from)
  return { gte: startOf(first), lt: startOf(monthsAfter(first, month ? 1 : 12)) }
}

/** A trip without the kept columns, phones, places and riders that its reader does not see on the board. */
export function shownTo(reader: CarReader, trip: TripSheet): TripSheet {
  if (reader.dispatches) return trip
  const hidden = new Set(trip.rides.filter(reader.hidesRiders).map(({ requestId }) => requestId))
  const who = reader.hiddenRiders
  return {
    ...trip,
    keptColumns: [],
    driver: trip.driver && { ...trip.driver, phone: "" },
    stops: trip.stops.map((stop) => ({
      ...stop,
      onward: stop.onward?.map(({ placeId, place }) => ({ placeId, place: reader.placeName(placeId, place) })),
      place: reader.placeName(stop.placeId, stop.place),
      address: reader.hidesPlace(stop.placeId) ? "" : stop.address,
      who: hidden.has(stop.requestId) ? who : stop.who,
    })),
    rides: trip.rides.map((ride) =>
      hidden.has(ride.requestId)
        ? { ...ride, contact: "", who, riders: [], riderIds: [], purpose: "", holidayReason: "" }
        : { ...ride, contact: "", riders: ride.riders.map(({ name }) => ({ name, phone: "" })) },
    ),
    corrections: trip.corrections.map((correction) => ({
      ...correction,
      changes: correction.changes.filter(({ field }) => hidden.size === 0 || field !== "purpose"),
    })),
  }
}

type RegisterContext = CarAccountAccess & { readonly fleet: Fleet; readonly prices: readonly Price[] }
export type Register = RegisterContext & { readonly period: string; readonly trips: readonly TripSheet[] }

/** The trips of a month or a year, by default of this month. Null for those who do not see the trips. */
export async function registerFor(
  actor: Actor,
  input: { period?: string; vehicleId?: string },
  now: Date,
): Promise<Register | null> {
  const access = await carAccountAccessOf(actor, now)
  if (!access) return null
  const period = input.period ?? access.today.slice(0, 7)
  const where: Prisma.TripWhereInput = {
    startsAt: instantsIn(period, access.zone),
    vehicleId: input.vehicleId || undefined,
  }
  const [trips, fleet, prices] = await Promise.all([sheetsOf(db(), where), fleetOf(), pricesOf()])
  const reader = await carReaderOf(actor)
  return { ...access, period, trips: trips.map((trip) => shownTo(reader, trip)), fleet, prices }
}

type DriverNote = Readonly<{ nonce: string; kind: string; note: string; at: Date }>
export type RegisterTrip = RegisterContext & { readonly trip: TripSheet; readonly notes: readonly DriverNote[] }

/** One trip, with what its driver has reported of breakdowns, delays and, for the dispatcher, illness. */
export async function registerTripFor(actor: Actor, tripId: string, now: Date): Promise<RegisterTrip | null> {
  const access = await carAccountAccessOf(actor, now)
  const trip = access && (await sheetOf(db(), tripId))
  if (!access || !trip) return null
  const [fleet, prices, notes] = await Promise.all([
    fleetOf(),
    pricesOf(),
    db().driverReport.findMany({ where: { tripId, kind: { in: [...TROUBLES] } }, orderBy: { at: "asc" } }),
  ])
  const shown = notes.filter(({ kind }) => kind !== "ill" || access.mayRecord)
  return { ...access, trip: shownTo(await carReaderOf(actor), trip), fleet, prices, notes: shown }
}
