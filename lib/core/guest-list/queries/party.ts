import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { hasDeclined } from "./attendees"

const { sql } = Prisma

const hasAddress = (place: Prisma.Sql): Prisma.Sql =>
  sql`EXISTS (SELECT FROM "Person" WHERE id = ${place}."personId" AND (email <> '' OR phone <> ''))`

/** SQL: `other` is on the list as a partner of `place`. `relink` makes all members of a party name the same one. */
const isPartnerOf = (other: Prisma.Sql, place: Prisma.Sql): Prisma.Sql => sql`${other}.id <> ${place}.id
  AND (${other}.id = ${place}."partnerId" OR ${other}."partnerId" = ${place}.id OR ${other}."partnerId" = ${place}."partnerId")
  AND ${other}."listedUntil" IS NULL AND NOT ${other}."tasksOnly"`

/**
 * SQL: the id of whoever answers for `member`; null for somebody with an address of their own. That is a guest's host. Otherwise it is
 * the first partner with an address, and one who has not declined if there is any.
 */
const ANSWERED_BY = sql`CASE WHEN NOT ${hasAddress(sql`member`)} THEN coalesce(member."guestOfId", (
  SELECT other.id FROM "Participation" other
  WHERE ${isPartnerOf(sql`other`, sql`member`)} AND ${hasAddress(sql`other`)}
  ORDER BY ${hasDeclined(sql`other.id`)}, other."listNumber", other.id LIMIT 1)) END`

/** SQL: the partners and guests of `place`, as `PartyMember`s. */
export const PARTY = sql`SELECT member.id, (SELECT name FROM "Person" WHERE id = member."personId") AS name,
    member."guestOfId" IS NOT DISTINCT FROM place.id AS "isGuest", ${ANSWERED_BY} IS NOT DISTINCT FROM place.id AS "isAnsweredFor",
    ${hasDeclined(sql`member.id`)} AS "hasDeclined"
  FROM "Participation" member
  WHERE (${isPartnerOf(sql`member`, sql`place`)}) OR (member."guestOfId" = place.id AND member."listedUntil" IS NULL)
  ORDER BY member."listNumber", member.id`

type PartyMember = Readonly<
  Record<"id" | "name", string> & Record<"isGuest" | "isAnsweredFor" | "hasDeclined", boolean>
>

/** Somebody's partners, without their guests. Callers check permissions. */
export const loadPartners = (tx: Tx, participationId: string): Promise<PartyMember[]> => tx.$queryRaw`
  SELECT party.* FROM "Participation" place, LATERAL (${PARTY}) party WHERE place.id = ${participationId} AND NOT party."isGuest"`

/** By the id of each person without an address, who is told for them. Nobody is told who has declined. Callers check permissions. */
export async function loadPartyContacts(tx: Tx, eventId: string): Promise<Map<string, string>> {
  const rows = await tx.$queryRaw<{ id: string; contactId: string }[]>`
    SELECT member.id, contact.id AS "contactId" FROM "Participation" member, LATERAL (SELECT ${ANSWERED_BY} AS id OFFSET 0) contact
    WHERE member."eventId" = ${eventId} AND member."listedUntil" IS NULL
      AND (member."guestOfId" IS NOT NULL OR member."partnerId" IS NOT NULL
        OR member.id IN (SELECT "partnerId" FROM "Participation" WHERE "eventId" = ${eventId} AND "partnerId" IS NOT NULL))
      AND contact.id IS NOT NULL AND NOT ${hasDeclined(sql`contact.id`)}
    ORDER BY member."listNumber", member.id`
  return new Map(rows.map(({ id, contactId }) => [id, contactId]))
}
