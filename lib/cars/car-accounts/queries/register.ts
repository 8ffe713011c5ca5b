import { fleetOf } from "@/lib/cars/cars/queries/fleet"
import { daySpan } from "@/lib/cars/cars/queries/plan"
import type { Fleet } from "@/lib/cars/cars/schema/fleet"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { monthsAfter } from "@/lib/kernel/when/period"
import type { Zone } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { Price } from "../rules/price"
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

/** Only the dispatcher is told whose home a trip has called at. */
function shownTo({ mayRecord }: CarAccountAccess, trip: TripSheet): TripSheet {
  if (mayRecord) return trip
  const place = wordsFor(DEFAULT_LOCALE, "cars")("places.home")
  return { ...trip, stops: trip.stops.map((stop) => (stop.home ? { ...stop, place, address: "" } : stop)) }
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
  return { ...access, period, trips: trips.map((trip) => shownTo(access, trip)), fleet, prices }
}

type DriverNote = Readonly<{ nonce: string; kind: string; note: string; at: Date }>
export type RegisterTrip = RegisterContext & { readonly trip: TripSheet; readonly notes: readonly DriverNote[] }

/** One trip, with what its driver has reported of breakdowns and delays. */
export async function registerTripFor(actor: Actor, tripId: string, now: Date): Promise<RegisterTrip | null> {
  const access = await carAccountAccessOf(actor, now)
  const trip = access && (await sheetOf(db(), tripId))
  if (!access || !trip) return null
  const [fleet, prices, notes] = await Promise.all([
    fleetOf(),
    pricesOf(),
    db().driverReport.findMany({ where: { tripId, kind: { in: ["breakdown", "delay"] } }, orderBy: { at: "asc" } }),
  ])
  return { ...access, trip: shownTo(access, trip), fleet, prices, notes }
}
