import { dayOf } from "@/lib/kernel/zoned"
import { db, PREPARED, type Tx } from "@/lib/platform/db"

/**
 * Ids of unfinished tasks. `moot`: nobody has to do them, because what they prepare is over, or because they are key tasks of a small
 * meeting that has no papers, no seats, or has sent its notice. `deferred`: key tasks of a series' dates after the next one.
 */
export type IdleTasks = { readonly moot: ReadonlySet<string>; readonly deferred: ReadonlySet<string> }

type Row = { id: string; isMoot: boolean | null; isDeferred: boolean; lastDay: string | null; zone: string }

/** The tasks of these events that wait for nobody at present. Callers check permissions. */
export async function loadIdleTasks(eventIds: readonly string[], now: Date, tx: Tx = db()): Promise<IdleTasks> {
  const rows = await tx.$queryRaw<Row[]>`
    ${PREPARED} SELECT * FROM (
      SELECT task.id, e.zone,
        (task.stage <> 'after' AND (m."endsAt" <= ${now}::timestamptz
          OR EXISTS (SELECT 1 FROM "MeetingState" WHERE "meetingId" = m.id AND phase = 'closed')))
        OR (e.kind = 'meeting' AND CASE task.kind
          WHEN 'NOTICE' THEN EXISTS (SELECT 1 FROM "PlanVersion" WHERE "eventId" = e.id AND status = 'PUBLISHED')
          WHEN 'MATERIALS' THEN NOT EXISTS (SELECT 1 FROM "Material" WHERE "eventId" = e.id)
          WHEN 'NAME_CARDS' THEN m."freeSeating" AND NOT EXISTS (SELECT 1 FROM "SeatingPlan" WHERE "meetingId" = m.id)
          ELSE false END) AS "isMoot",
        e.kind = 'meeting' AND task.kind <> 'OTHER' AND EXISTS (
          SELECT 1 FROM "SeriesDate" own JOIN "SeriesDate" other USING ("seriesId") JOIN "Meeting" earlier ON earlier."eventId" = other."eventId"
          WHERE own."eventId" = e.id AND earlier."cancelledAt" IS NULL AND earlier."startsAt" < m."startsAt"
            AND earlier."endsAt" > ${now}::timestamptz) AS "isDeferred",
        CASE WHEN m.id IS NULL AND task.stage <> 'after' AND e.kind <> 'office' AND e."endsOn" <= ${dayOf(now, "UTC")}
          AND (task."dueAt" IS NULL OR task."dueAt" < (e."endsOn"::date + 1)::timestamp AT TIME ZONE 'UTC') THEN e."endsOn" END AS "lastDay"
      FROM "Task" task JOIN "Event" e ON e.id = task."eventId" LEFT JOIN "Meeting" m ON m.id = task."meetingId"
      WHERE task."eventId" = ANY(${[...eventIds]}) AND task.status <> 'DONE') task
    WHERE "isMoot" OR "isDeferred" OR "lastDay" IS NOT NULL`
  // A task without a meeting ends with its event, unless it is due after that.
  const moot = rows.filter(({ isMoot, lastDay, zone }) => isMoot || (lastDay !== null && lastDay < dayOf(now, zone)))
  return {
    moot: new Set(moot.map(({ id }) => id)),
    deferred: new Set(rows.filter(({ isDeferred }) => isDeferred).map(({ id }) => id)),
  }
}
