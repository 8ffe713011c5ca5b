import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { ReadingsInRow } from "../rules/readings"

type TripReadings = ReadingsInRow & { readonly tripId: string; readonly answeredFor: string }

/**
 * The readings of trips, each with its vehicle's reading before it. Trips follow each other as they have left, and one without a record
 * stands at its planned start. The mileage that was entered for a vehicle counts for the first trip after it, unless an earlier trip has
 * read more.
 */
export function readingsOf(tx: Tx, trips: { ids: readonly string[] } | { since: Date }): Promise<TripReadings[]> {
  const isAsked =
    "ids" in trips
      ? Prisma.sql`trip.id = ANY(${[...trips.ids]})`
      : Prisma.sql`trip."startsAt" >= ${trips.since} AND own."outKm" IS NOT NULL`
  // The greatest array is that of the last trip with readings: last[3] is its last reading, and last[4] the time of that.
  return tx.$queryRaw<TripReadings[]>`
    SELECT "tripId", "plannedMetres", "outKm", "inKm", "answeredFor",
      CASE WHEN "outAt" < vehicle."odometerAt" OR last[4] >= extract(epoch FROM vehicle."odometerAt") THEN last[3]::int
        ELSE greatest(last[3]::int, vehicle."odometerKm") END AS "lastKm"
    FROM (
      SELECT trip.id AS "tripId", trip."vehicleId", trip.metres AS "plannedMetres", own."outAt", own."outKm", own."inKm",
        coalesce(own."answeredFor", '') AS "answeredFor", ${isAsked} AS "isAsked",
        max(ARRAY[extract(epoch FROM own."outAt"), own."outKm", coalesce(own."inKm", own."outKm"),
          extract(epoch FROM coalesce(own."inAt", own."outAt"))]) FILTER (WHERE own."outKm" IS NOT NULL) OVER (
          PARTITION BY trip."vehicleId" ORDER BY coalesce(own."outAt", trip."startsAt"), own."outKm", trip.id
          ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS last
      FROM "Trip" trip LEFT JOIN "TripRecord" own ON own."tripId" = trip.id
      WHERE trip."vehicleId" IN (
        SELECT trip."vehicleId" FROM "Trip" trip LEFT JOIN "TripRecord" own ON own."tripId" = trip.id WHERE ${isAsked})
    ) driven JOIN "Vehicle" vehicle ON vehicle.id = driven."vehicleId"
    WHERE "isAsked"`
}

/** 当前里程 by vehicle: what the next trip would be compared with. */
export async function mileagesOf(tx: Tx): Promise<Map<string, number | null>> {
  const rows = await tx.$queryRaw<{ id: string; km: number | null }[]>`
    SELECT vehicle.id, CASE WHEN last.at >= vehicle."odometerAt" THEN last.km ELSE greatest(last.km, vehicle."odometerKm") END AS km
    FROM "Vehicle" vehicle LEFT JOIN LATERAL (
      SELECT coalesce(record."inKm", record."outKm") AS km, coalesce(record."inAt", record."outAt") AS at
      FROM "Trip" trip JOIN "TripRecord" record ON record."tripId" = trip.id
      WHERE trip."vehicleId" = vehicle.id AND record."outKm" IS NOT NULL
      ORDER BY record."outAt" DESC, record."outKm" DESC LIMIT 1) last ON true`
  return new Map(rows.map(({ id, km }) => [id, km]))
}
