import { isPartnerOf, sharesAddress } from "@/lib/core/people/queries/partners"
import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import type { PartyMember } from "../schema/own"
import { followsHost, hasDeclined } from "./attendees"

const { sql } = Prisma

const hasAddress = (place: Prisma.Sql): Prisma.Sql =>
  sql`EXISTS (SELECT FROM "Person" WHERE id = ${place}."personId" AND (email <> '' OR phone <> ''))`

const contactOrder = (place: Prisma.Sql): Prisma.Sql =>
  sql`${hasDeclined(sql`${place}.id`)}, ${place}."listNumber", ${place}.id`

/**
 * SQL: the id of whoever is told for `member`; null for somebody with an address of their own. That is a guest's host. Otherwise it is
 * the first partner with an address, and one who has not declined if there is any. Of partners with one address, that order gives
 * the first, who is told for the others.
 */
const ANSWERED_BY = sql`CASE WHEN NOT ${hasAddress(sql`member`)} THEN coalesce(member."guestOfId", (
  SELECT other.id FROM "Participation" other
  WHERE ${isPartnerOf(sql`other`, sql`member`)} AND ${hasAddress(sql`other`)}
  ORDER BY ${contactOrder(sql`other`)} LIMIT 1)) ELSE (
  SELECT other.id FROM "Participation" other
  WHERE ${isPartnerOf(sql`other`, sql`member`)} AND ${sharesAddress(sql`member`, sql`other`)}
    AND ((${contactOrder(sql`other`)}) < (${contactOrder(sql`member`)}) OR NOT ${sharesAddress(sql`other`, sql`member`)})
  ORDER BY ${contactOrder(sql`other`)} LIMIT 1) END`

/** SQL: the partners and guests of `place`, as `PartyMember`s. Those who share an address answer for each other. */
export const PARTY = sql`SELECT member.id, (SELECT name FROM "Person" WHERE id = member."personId") AS name,
    member."guestOfId" IS NOT DISTINCT FROM place.id AS "isGuest",
    (${ANSWERED_BY} IS NOT DISTINCT FROM place.id OR ${sharesAddress(sql`member`, sql`place`)}) AS "isAnsweredFor",
    ${hasDeclined(sql`member.id`)} AS "hasDeclined", ${followsHost(sql`member`)} AS "followsHost"
  FROM "Participation" member
  WHERE (${isPartnerOf(sql`member`, sql`place`)}) OR (member."guestOfId" = place.id AND member."listedUntil" IS NULL)
  ORDER BY member."listNumber", member.id`

/** Somebody's partners and guests. Callers check permissions. */
export const loadParty = (tx: Tx, participationId: string): Promise<PartyMember[]> => tx.$queryRaw`
  SELECT party.* FROM "Participation" place, LATERAL (${PARTY}) party WHERE place.id = ${participationId}`

/** The parties of those of these people who have declined the whole event, by their id. Callers check permissions. */
export async function loadDeclinedParties(tx: Tx, ids: readonly string[]): Promise<Map<string, PartyMember[]>> {
  const rows = await tx.$queryRaw<(PartyMember & { ownId: string })[]>`
    SELECT place.id AS "ownId", party.* FROM "Participation" place, LATERAL (${PARTY}) party
    WHERE place.id = ANY(${[...ids]}::text[]) AND ${hasDeclined(sql`place.id`)}`
  return groupedBy(rows, ({ ownId }) => ownId)
}

/** By the id of each person without an address of their own, who is told for them. Nobody is told who has declined. Callers check permissions. */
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
