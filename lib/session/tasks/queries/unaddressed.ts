import { openChannels } from "@/lib/core/channels/queries"
import { Prisma } from "@/lib/generated/prisma/client"
import { db, type Tx } from "@/lib/platform/db"

/** The open tasks that have yet to be announced to their owners. */
const UNANNOUNCED = Prisma.sql`
  FROM "Task" task JOIN "Participation" place ON place.id = task."ownerId"
  JOIN "Person" person ON person.id = place."personId" JOIN "Event" e ON e.id = task."eventId"
  WHERE e."archivedAt" IS NULL AND task.status = 'OPEN' AND task."sentAt" IS NULL
    AND NOT EXISTS (SELECT FROM "Meeting" WHERE id = task."meetingId" AND "cancelledAt" IS NOT NULL)
    AND (task.stage = 'after' OR NOT EXISTS (SELECT FROM "MeetingState" WHERE "meetingId" = task."meetingId" AND phase = 'closed'))`

/** The unannounced tasks of owners without email or account. Callers check permissions. */
export async function loadUnaddressedTaskIds(eventId: string, tx: Tx = db()): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT task.id ${UNANNOUNCED} AND e.id = ${eventId} AND person.email = ''
      AND NOT EXISTS (SELECT FROM "User" WHERE "personId" = person.id)`
  return rows.map(({ id }) => id)
}

/** The unannounced tasks whose owners can be emailed. Callers check permissions. */
export async function loadUnmailedTaskIds(eventId: string): Promise<string[]> {
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT task.id ${UNANNOUNCED} AND e.id = ${eventId} AND person.email <> ''`
  return rows.length > 0 && (await openChannels()).has("mail") ? rows.map(({ id }) => id) : []
}

/** The ids of the events with unannounced tasks that were given in the day up to `latest`. */
export async function loadEventsWithNewTasks(latest: Date): Promise<string[]> {
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT DISTINCT e.id ${UNANNOUNCED}
      AND task."assignedAt" BETWEEN ${latest}::timestamptz - interval '1 day' AND ${latest}::timestamptz`
  return rows.map(({ id }) => id)
}
