import { isPartnerOf, sharesAddress } from "@/lib/core/people/queries/partners"
import { Prisma } from "@/lib/generated/prisma/client"
import { linkActorId } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import type { PartyMember } from "../schema/own"
import { ABOUT_EVENT, followsHost, hasDeclined } from "./attendees"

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

/** SQL: the partners and guests of `place`, as `PartyMember`s. Those who share an address answer for each other, and a substitute takes a member's place. */
export const PARTY = sql`SELECT member.id, (SELECT name FROM "Person" WHERE id = member."personId") AS name,
    member."guestOfId" IS NOT DISTINCT FROM place.id AS "isGuest",
    (${ANSWERED_BY} IS NOT DISTINCT FROM place.id OR ${sharesAddress(sql`member`, sql`place`)}) AS "isAnsweredFor",
    ${hasDeclined(sql`member.id`)} AS "hasDeclined", ${followsHost(sql`member`)} AS "followsHost"
  FROM "Participation" member
  WHERE ((${isPartnerOf(sql`member`, sql`place`)}) OR (member."guestOfId" = place.id AND member."listedUntil" IS NULL))
    AND NOT EXISTS (SELECT FROM "Presence" said WHERE said."participationId" = member.id AND ${ABOUT_EVENT} AND said."substituteId" IS NOT NULL)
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

/** By the id of each person without an address of their own, who is told for them. `withDeclined`: even if that one has declined. Callers check permissions. */
export async function loadPartyContacts(tx: Tx, eventId: string, withDeclined = false): Promise<Map<string, string>> {
  const rows = await tx.$queryRaw<{ id: string; contactId: string }[]>`
    SELECT member.id, contact.id AS "contactId" FROM "Participation" member, LATERAL (SELECT ${ANSWERED_BY} AS id OFFSET 0) contact
    WHERE member."eventId" = ${eventId} AND member."listedUntil" IS NULL
      AND (member."guestOfId" IS NOT NULL OR member."partnerId" IS NOT NULL
        OR member.id IN (SELECT "partnerId" FROM "Participation" WHERE "eventId" = ${eventId} AND "partnerId" IS NOT NULL))
      AND contact.id IS NOT NULL AND (${withDeclined} OR NOT ${hasDeclined(sql`contact.id`)})
    ORDER BY member."listNumber", member.id`
  return new Map(rows.map(({ id, contactId }) => [id, contactId]))
}

/** `isAway`: they have approved leave from the whole event. `isBack`: such leave has ended since the last publication. */
type EnteredReply = Record<"id" | "name" | "substituteName", string> &
  Record<"isAway" | "isBack", boolean> & { substituteId: string | null }

/** The replies of these people, without those that were given on a link or only follow a host's. Callers check permissions. */
export const loadEnteredReplies = (tx: Tx, ids: readonly string[]): Promise<EnteredReply[]> => tx.$queryRaw`
  SELECT place.id, (SELECT name FROM "Person" WHERE id = place."personId") AS name,
    said."substituteId", coalesce(said."substituteName", '') AS "substituteName",
    coalesce(said.decision = 'APPROVED', false) AS "isAway",
    coalesce(said.answer, 'ATTEND') = 'ATTEND' AND EXISTS (SELECT FROM "Presence" past
      WHERE past."participationId" = place.id AND past.decision = 'APPROVED' AND past."waitingSince" IS NULL
        AND num_nonnulls(past."noticeId", past."meetingId", past."from") = 0
        AND (said.id IS NOT NULL OR past."saidById" IS DISTINCT FROM place."guestOfId")
        AND past."endedAt" > (SELECT max("publishedAt") FROM "PlanVersion"
          WHERE "eventId" = place."eventId" AND status = 'PUBLISHED')) AS "isBack"
  FROM "Participation" place LEFT JOIN "Presence" said ON said."participationId" = place.id AND ${ABOUT_EVENT}
  WHERE place.id = ANY(${[...ids]}::text[]) AND said."waitingSince" IS NULL
    AND (said.id IS NULL OR (said."saidById" IS DISTINCT FROM place."guestOfId" AND NOT starts_with(said."saidById", ${linkActorId("")})))
  ORDER BY place."listNumber", place.id`
