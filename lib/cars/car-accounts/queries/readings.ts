import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { ReadingsInRow } from "../rules/readings"

type TripReadings = ReadingsInRow & { readonly tripId: string; readonly answeredFor: string }

/** The readings of trips, each with its vehicle's reading before it. Trips follow each other by their planned start. */
export const readingsOf = (tx: Tx, trips: { ids: readonly string[] } | { since: Date }): Promise<TripReadings[]> =>
  tx.$queryRaw<TripReadings[]>`
    SELECT trip.id AS "tripId", trip.metres AS "plannedMetres", own."outKm", own."inKm", coalesce(own."answeredFor", '') AS "answeredFor", (
      SELECT coalesce(record."inKm", record."outKm") FROM "Trip" earlier JOIN "TripRecord" record ON record."tripId" = earlier.id
      WHERE earlier."vehicleId" = trip."vehicleId" AND earlier."startsAt" <= trip."startsAt" AND record."outKm" IS NOT NULL
        AND (earlier."startsAt", record."outKm", earlier.id) < (trip."startsAt", coalesce(own."outKm", 2147483647), trip.id)
      ORDER BY earlier."startsAt" DESC, record."outKm" DESC LIMIT 1) AS "lastKm"
    FROM "Trip" trip LEFT JOIN "TripRecord" own ON own."tripId" = trip.id
    WHERE ${"ids" in trips ? Prisma.sql`trip.id = ANY(${[...trips.ids]})` : Prisma.sql`trip."startsAt" >= ${trips.since} AND own."outKm" IS NOT NULL`}`
