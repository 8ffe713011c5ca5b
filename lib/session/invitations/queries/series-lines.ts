import type { Tx } from "@/lib/platform/db"
import { loadSchedules } from "@/lib/session/itineraries/queries/schedules"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import type { SeriesDate } from "@/lib/session/series/schema"

/** One person's published line for one date. `hasNotice`: a mail about it has just been written. */
export type SeriesLine = Pick<SeriesDate, "startsLocal" | "minutes"> & {
  readonly personId: string
  readonly participationId: string
  readonly eventId: string
  readonly rule: string
  readonly hasNotice: boolean
  readonly entry: ItineraryEntry
}

/** The published lines of a series, of one person or of all, in the order of their usual times. Callers check permissions. */
export async function loadSeriesLines(
  tx: Tx,
  seriesId: string,
  personId: string | null,
  now: Date,
): Promise<SeriesLine[]> {
  const rows = await tx.$queryRaw<Omit<SeriesLine, "entry">[]>`
    SELECT d."startsLocal", d.minutes, d."eventId", s.rule, place."personId", place.id AS "participationId",
      place.id IN (SELECT payload->>'pageOf' FROM "OutboxMessage" WHERE kind = 'notice' AND channel = 'mail' AND "createdAt" = ${now}
        AND "sentAt" IS NULL AND "failedAt" IS NULL) IS TRUE AS "hasNotice"
    FROM "SeriesDate" d JOIN "MeetingSeries" s ON s.id = d."seriesId"
    JOIN "Participation" place ON place."eventId" = d."eventId"
    WHERE d."seriesId" = ${seriesId} AND place."personId" = coalesce(${personId}, place."personId") ORDER BY d."startsLocal", d.id`
  const schedules = await loadSchedules(
    tx,
    rows.map(({ participationId }) => participationId),
  )
  // A date stays in the calendar after an apology, because taking that back publishes nothing.
  return rows.flatMap((row) =>
    (schedules.get(row.participationId)?.entries ?? []).map((entry) => ({
      ...row,
      entry: { ...entry, away: undefined },
    })),
  )
}
