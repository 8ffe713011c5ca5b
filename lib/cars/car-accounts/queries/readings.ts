import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { ReadingsInRow } from "../rules/readings"

type TripReadings = ReadingsInRow & { readonly tripId: string; readonly answeredFor: string }

/**
 * The readings of trips, each with its vehicle's reading before it. Trips follow each other by their planned start. The mileage that was
 * entered for a vehicle counts for the first trip after it, unless an earlier trip has read more.
 */
export const readingsOf = (tx: Tx, trips: { ids: readonly string[] } | { since: Date }): Promise<TripReadings[]> =>
  tx.$queryRaw<TripReadings[]>`
    SELECT trip.id AS "tripId", trip.metres AS "plannedMetres", own."outKm", own."inKm", coalesce(own."answeredFor", '') AS "answeredFor",
      CASE WHEN own."outAt" < vehicle."odometerAt" OR last.at >= vehicle."odometerAt" THEN last.km
        ELSE greatest(last.km, vehicle."odometerKm") END AS "lastKm"
    FROM "Trip" trip JOIN "Vehicle" vehicle ON vehicle.id = trip."vehicleId" LEFT JOIN "TripRecord" own ON own."tripId" = trip.id
    LEFT JOIN LATERAL (
      SELECT coalesce(record."inKm", record."outKm") AS km, coalesce(record."inAt", record."outAt") AS at
      FROM "Trip" earlier JOIN "TripRecord" record ON record."tripId" = earlier.id
      WHERE earlier."vehicleId" = trip."vehicleId" AND earlier."startsAt" <= trip."startsAt" AND record."outKm" IS NOT NULL
        AND (earlier."startsAt", record."outKm", earlier.id) < (trip."startsAt", coalesce(own."outKm", 2147483647), trip.id)
      ORDER BY earlier."startsAt" DESC, record."outKm" DESC LIMIT 1) last ON true
    WHERE ${"ids" in trips ? Prisma.sql`trip.id = ANY(${[...trips.ids]})` : Prisma.sql`trip."startsAt" >= ${trips.since} AND own."outKm" IS NOT NULL`}`

/** 当前里程 by vehicle: what the next trip would be compared with. */
export async function mileagesOf(tx: Tx): Promise<Map<string, number | null>> {
  const rows = await tx.$queryRaw<{ id: string; km: number | null }[]>`
    SELECT vehicle.id, CASE WHEN last.at >= vehicle."odometerAt" THEN last.km ELSE greatest(last.km, vehicle."odometerKm") END AS km
    FROM "Vehicle" vehicle LEFT JOIN LATERAL (
      SELECT coalesce(record."inKm", record."outKm") AS km, coalesce(record."inAt", record."outAt") AS at
      FROM "Trip" trip JOIN "TripRecord" record ON record."tripId" = trip.id
      WHERE trip."vehicleId" = vehicle.id AND record."outKm" IS NOT NULL
      ORDER BY trip."startsAt" DESC, record."outKm" DESC LIMIT 1) last ON true`
  return new Map(rows.map(({ id, km }) => [id, km]))
}
