import { db } from "@/lib/platform/db"

/** The open tasks that the reminder job has yet to announce to an owner without email or account. Callers check permissions. */
export async function loadUnaddressedTaskIds(eventId: string): Promise<string[]> {
  const rows = await db().$queryRaw<{ id: string }[]>`
    SELECT task.id FROM "Task" task JOIN "Participation" place ON place.id = task."ownerId"
    JOIN "Person" person ON person.id = place."personId" JOIN "Event" e ON e.id = task."eventId"
    WHERE e.id = ${eventId} AND e."archivedAt" IS NULL AND task.status = 'OPEN' AND person.email = ''
      AND strpos(task.told::text, place.id) = 0 AND NOT EXISTS (SELECT FROM "User" WHERE "personId" = person.id)
      AND (task.stage = 'after' OR NOT EXISTS (SELECT FROM "MeetingState" WHERE "meetingId" = task."meetingId" AND phase = 'closed'))`
  return rows.map(({ id }) => id)
}
