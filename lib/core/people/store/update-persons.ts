import { Prisma } from "@/lib/generated/prisma/client"
import { columnList } from "@/lib/kernel/tables/selection"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { pastEndSql } from "../queries/past-details"
import { type DetailsEdit, type Post, type PostHistory, withPost } from "../rules/former-posts"
import { PERSON_FIELDS } from "../schema/fields"
import { noteDriverContacts, noteNewAddresses } from "./addresses"

const COLUMNS = Prisma.raw(columnList([...PERSON_FIELDS, "formerPosts"]))

type Stored = PostHistory & { id: string; endedAt: Date | null }

/** Of these persons, those whom a past list may show: members of a body, and people of an event that has begun. */
const lockWithPast = (tx: Tx, ids: string[], eventId: string, now: Date): Promise<Stored[]> => tx.$queryRaw`
  SELECT id, unit, post, "formerPosts", ${pastEndSql(eventId)} AS "endedAt" FROM "Person" person
  WHERE id = ANY(${ids}::text[]) AND NOT "isPlaceholder" AND ("formerPosts" <> '[]'
    OR EXISTS (SELECT FROM "BodyMember" WHERE "personId" = person.id)
    OR EXISTS (SELECT FROM "Participation" place JOIN "Event" e ON e.id = place."eventId"
      WHERE place."personId" = person.id AND e.kind <> 'office' AND e."startsOn"::timestamp AT TIME ZONE e.zone <= ${now}))
  ORDER BY id FOR NO KEY UPDATE OF person`

/**
 * Writes persons' own fields, and keeps the units and posts that they had. Every change of a unit or a post goes through here.
 * `eventId`: the event on whose list they are edited; "" = none. Callers check the right and write the audit rows.
 */
export async function updatePersons(
  tx: Tx,
  eventId: string,
  changes: readonly { readonly personId: string; readonly after: object }[],
  edit: DetailsEdit = "change",
): Promise<void> {
  if (changes.length === 0) return
  const now = clock.now()
  const values = new Map<string, Partial<Post & Record<"name" | "phone" | "email", string>>>()
  for (const { personId, after } of changes) values.set(personId, { ...values.get(personId), ...after })
  const ids = [...values].flatMap(([id, { unit, post }]) => (unit === undefined && post === undefined ? [] : [id]))
  const stored = ids.length > 0 ? await lockWithPast(tx, ids, eventId, now) : []
  for (const { id, endedAt, ...person } of stored) {
    const given = values.get(id) ?? {}
    values.set(id, { ...given, ...withPost(person, given, edit, now, endedAt && { listId: eventId, at: endedAt }) })
  }
  await noteNewAddresses(
    tx,
    Array.from(values, ([id, { email }]) => [id, email] as const),
    now,
  )
  await noteDriverContacts(tx, values, now)
  await tx.$executeRaw`
    UPDATE "Person" person SET (${COLUMNS}) = (SELECT ${COLUMNS} FROM jsonb_populate_record(person, given.value))
    FROM jsonb_each(${JSON.stringify(Object.fromEntries(values))}::jsonb) given WHERE person.id = given.key`
}
