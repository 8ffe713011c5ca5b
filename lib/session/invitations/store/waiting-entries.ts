// Calendar entries that wait in the outbox. Callers have locked the event.

import type { EventHead } from "@/lib/core/events/schema"
import { IS_IN_DOUBT, isFree } from "@/lib/core/notices/store/take"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

/** SQL condition: another message waits with an entry for the same person and meeting as `m`. */
const HAS_SIBLING = Prisma.sql`(m."orderKey" IN (SELECT "orderKey" FROM "OutboxMessage"
  WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND "orderKey" IS NOT NULL GROUP BY 1 HAVING count(*) > 1)) IS TRUE`

const isFreeIn = (eventId: string, now: Date): Prisma.Sql =>
  Prisma.sql`${isFree(now)} AND payload->>'eventId' = ${eventId}`

/** The participation ids of those whose notice of the plan was written `now`, and waits as a mail. */
export async function listNoticeReaders(tx: Tx, eventId: string, now: Date): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT payload->>'pageOf' AS id FROM "OutboxMessage"
    WHERE kind = 'notice' AND channel = 'mail' AND payload->'derived' IS NOT NULL AND "createdAt" = ${now} AND ${isFreeIn(eventId, now)}`
  return rows.map(({ id }) => id)
}

/** Gives an entry its own mail again if it is outdated, or its notice is among `goneIds`. The caller has locked the messages `ids`. */
export const detachEntries = (tx: Tx, ids: readonly string[], goneIds: readonly string[]): Promise<number> =>
  tx.$executeRaw`
    WITH carrier AS (
      SELECT *, payload->'calendarMail' AS mail FROM "OutboxMessage" m
      WHERE id = ANY(${ids}) AND "orderKey" IS NOT NULL AND (id = ANY(${goneIds}) OR ${HAS_SIBLING})
    ), emptied AS (
      UPDATE "OutboxMessage" SET "orderKey" = NULL, payload = payload - '{calendar,calendarBefore,calendarMail}'::text[]
      WHERE id IN (SELECT id FROM carrier))
    INSERT INTO "OutboxMessage" (id, kind, round, "dedupeKey", payload, "orderKey", number, "unsureAt", "nextTryAt", "createdAt")
    SELECT gen_random_uuid()::text, 'calendar', mail->>'round', concat(mail->>'round', ':', "orderKey"),
      (payload - 'content' || mail) - '{round,derived,calendarMail}'::text[], "orderKey", number,
      CASE WHEN ${IS_IN_DOUBT} THEN coalesce("unsureAt", "takenAt") END, "nextTryAt", "createdAt"
    FROM carrier`

/**
 * Of several entries for one person and meeting only the newest is sent, and none if their calendar is known to have the same
 * already. The invitation then gets back the sequence with which that calendar replies.
 */
const dropOutdatedEntries = (tx: Tx, eventId: string, now: Date): Promise<number> =>
  tx.$executeRaw`
    WITH entry AS (
      SELECT id, "orderKey", number, payload->'calendarBefore' AS earlier, ${IS_IN_DOUBT} AS doubtful FROM "OutboxMessage" m
      WHERE kind = 'calendar' AND ${HAS_SIBLING} AND ${isFreeIn(eventId, now)} FOR UPDATE SKIP LOCKED
    ), series AS (
      SELECT "orderKey", array_agg(id ORDER BY number DESC) AS ids, min(number) AS oldest, bool_or(doubtful) AS doubtful,
        (array_agg(earlier ORDER BY number))[1] AS earlier
      FROM entry GROUP BY 1 HAVING count(*) > 1
    ), known AS (
      SELECT "orderKey", ids, CASE WHEN NOT doubtful AND cardinality(ids) = (
        SELECT count(*) FROM "OutboxMessage" WHERE "orderKey" = series."orderKey" AND number >= oldest) THEN earlier END AS earlier
      FROM series
    ), restored AS (
      UPDATE "Invitation" SET sequence = (earlier->>'sequence')::int, rewordings = coalesce((earlier->>'rewordings')::int, 0)
      FROM known WHERE id = "orderKey"
        AND (cancelled AND earlier->>'cancelled' = 'true' OR timing = earlier->>'timing' AND wording = earlier->>'wording')
      RETURNING ids[1] AS newest
    ), kept AS (
      UPDATE "OutboxMessage" SET payload = payload || jsonb_build_object('calendarBefore', earlier) FROM known
      WHERE id = ids[1] AND id NOT IN (SELECT newest FROM restored))
    DELETE FROM "OutboxMessage" WHERE id IN (SELECT unnest(ids[2:]) FROM known UNION ALL SELECT newest FROM restored)`

/**
 * Puts an entry into each mailed notice of the plan, in place of a mail of its own. A message holds one meeting (RFC 5546 §3.2.2), so of
 * several it takes the earliest. A notice of several new meetings stays apart, because Outlook deletes an invitation once it is answered.
 */
const attachEntries = (tx: Tx, eventId: string, now: Date): Promise<number> =>
  tx.$executeRaw`
    WITH pair AS MATERIALIZED (
      SELECT max(id) FILTER (WHERE kind = 'notice') AS "noticeId",
        (array_agg(id ORDER BY payload->'calendar'->'cancelled', payload->'calendar'->'start') FILTER (WHERE kind = 'calendar'))[1] AS "entryId"
      FROM "OutboxMessage" m WHERE channel = 'mail' AND ${isFreeIn(eventId, now)} AND NOT ${IS_IN_DOUBT}
        AND (kind = 'calendar' AND NOT (${HAS_SIBLING}) OR kind = 'notice' AND "orderKey" IS NULL AND payload->'derived' IS NOT NULL)
      GROUP BY payload->>'pageOf', payload->>'to'
      HAVING count(*) FILTER (WHERE kind = 'calendar') = 1 OR max((payload->'calendar'->>'sequence')::int) > 0
    ), carrier AS MATERIALIZED (
      SELECT pair.* FROM pair, LATERAL (SELECT FROM "OutboxMessage" WHERE id = "noticeId" AND ${isFree(now)} FOR UPDATE SKIP LOCKED) notice
    ), entry AS (
      DELETE FROM "OutboxMessage" USING carrier WHERE id = "entryId" AND (${isFree(now)}) IS TRUE
      RETURNING "noticeId", "orderKey", round, payload)
    UPDATE "OutboxMessage" m SET "orderKey" = entry."orderKey", payload = m.payload || jsonb_build_object(
      'calendar', entry.payload->'calendar', 'calendarBefore', entry.payload->'calendarBefore',
      'calendarMail', jsonb_build_object('round', entry.round, 'subject', entry.payload->'subject', 'text', entry.payload->'text',
        'content', entry.payload->'content'))
    FROM entry WHERE m.id = "noticeId"`

/** For an event without invitations: forgets the new entries that found no room in a notice, so that none becomes a mail of its own. */
const dropUnattachedEntries = (tx: Tx, eventId: string, now: Date): Promise<number> =>
  tx.$executeRaw`
    WITH dropped AS (
      DELETE FROM "OutboxMessage" m WHERE kind = 'calendar' AND payload->'calendarBefore'->>'timing' = ''
        AND ${isFreeIn(eventId, now)} AND NOT ${IS_IN_DOUBT} AND NOT (${HAS_SIBLING}) RETURNING "orderKey")
    DELETE FROM "Invitation" WHERE id IN (SELECT "orderKey" FROM dropped)`

/** Leaves the entries that wait as they will be sent: the newest of each, inside a notice where one has room. */
export async function settleEntries(tx: Tx, { id, settings }: EventHead, now: Date): Promise<void> {
  await dropOutdatedEntries(tx, id, now)
  await attachEntries(tx, id, now)
  if (!settings.notices.invitations) await dropUnattachedEntries(tx, id, now)
}

/** Withdraws the waiting versions of these series' entries, which a new one replaces whole. A notice that carries one goes without it. */
export const dropSeriesEntries = (tx: Tx, orderKeys: readonly string[], now: Date): Promise<number> =>
  tx.$executeRaw`
    WITH outdated AS (
      SELECT id, kind FROM "OutboxMessage" WHERE "orderKey" = ANY(${orderKeys}) AND ${isFree(now)} FOR UPDATE SKIP LOCKED
    ), emptied AS (
      UPDATE "OutboxMessage" SET "orderKey" = NULL, payload = payload - '{calendar,calendarBefore,calendarMail}'::text[]
      WHERE id IN (SELECT id FROM outdated WHERE kind <> 'calendar'))
    DELETE FROM "OutboxMessage" WHERE id IN (SELECT id FROM outdated WHERE kind = 'calendar')`
