import { OFFICE_ID } from "@/lib/core/events/schema"
import { db, PREPARED } from "@/lib/platform/db"

type Contact = { readonly name: string; readonly phone: string }

/**
 * Whom to ring: the event's contact, else the office's own number. Outside an event, an office that has entered none gets the contact
 * of its newest unarchived event, never that of a small meeting or a visit.
 * Invitees never get a number from the directory. Only the office's own drivers do: that of the dispatcher, or of an administrator.
 */
export async function contactFor(
  participationId: string | null,
  personId: string | null = null,
): Promise<Contact | null> {
  const [contact] = await db().$queryRaw<Contact[]>`
    ${PREPARED} WITH place AS (SELECT "eventId" FROM "Participation" WHERE id = ${participationId}::text)
    SELECT coalesce(name, '') AS name, phone FROM (
      SELECT 1 AS turn, e.settings->>'contactName' AS name, e.settings->>'contactPhone' AS phone
        FROM place JOIN "Event" e ON e.id = place."eventId"
      UNION ALL SELECT 2, person.name, coalesce(nullif(person.phone, ''), (SELECT min(phone) FROM "OtherPhone" WHERE "personId" = person.id))
        FROM "User" account JOIN "Person" person ON person.id = account."personId" LEFT JOIN "CarRule" rule ON true
        WHERE account."disabledAt" IS NULL AND coalesce(account.id = rule."dispatcherId", account.role = 'ADMINISTRATOR')
          AND EXISTS (SELECT FROM "Driver" WHERE "personId" = ${personId}::text)
      UNION ALL SELECT 3, settings->>'name', settings->>'contactPhone' FROM "OfficeSettings"
      UNION ALL (SELECT 4, settings->>'contactName', settings->>'contactPhone' FROM "Event"
        WHERE kind = 'event' AND "archivedAt" IS NULL AND settings->>'contactPhone' <> ''
          AND NOT EXISTS (SELECT FROM place WHERE "eventId" <> ${OFFICE_ID}::text) ORDER BY shared DESC, "createdAt" DESC LIMIT 1)) known
    WHERE phone <> '' ORDER BY turn, name LIMIT 1`
  return contact ?? null
}
