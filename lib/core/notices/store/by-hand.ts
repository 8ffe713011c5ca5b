import { subDays } from "date-fns"
import type { z } from "zod"
import { Prisma } from "@/lib/generated/prisma/client"
import { storable } from "@/lib/kernel/storable"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { isNews, LACKS_JOINING } from "../queries/by-hand"
import { IS_SAID_ON_HOME } from "../queries/news-lines"
import type { handWords } from "../schema/by-hand"
import { isFree } from "./take"
import { noteMessageKeys } from "./written-keys"

export type NewHandMessage = {
  readonly key: string
  readonly round: string
  readonly kind: string
  readonly participationId: string
  readonly words: z.input<typeof handWords>
  readonly urgent: boolean
  readonly due: Date | undefined
}

/** Whoever has an account finds these on Today, so nobody has to pass them on. */
const ON_TODAY = ["task", "follow-up"]
/** Days for which the record of who told whom is kept here. The audit log keeps it longer. */
const HAND_DAYS = 180

/** Puts messages on the list 待通知 in the caller's transaction. Those with an existing key are ignored. Returns the number of new ones. */
export function listByHand(tx: Tx, messages: readonly NewHandMessage[], now: Date): Promise<number> {
  noteMessageKeys(
    tx,
    "byHand",
    messages.map(({ key }) => key),
  )
  return tx.$executeRaw`
    INSERT INTO "HandMessage" (key, round, kind, "participationId", words, urgent, due, "createdAt")
    SELECT key, round, kind, "participationId", words, urgent, due, ${now}
    FROM json_populate_recordset(NULL::"HandMessage", ${JSON.stringify(messages)}::json)
    WHERE kind <> ALL(${ON_TODAY}) OR NOT EXISTS (SELECT FROM "Participation" place JOIN "User" u ON u."personId" = place."personId"
      WHERE place.id = "participationId" AND u."disabledAt" IS NULL)
    ON CONFLICT DO NOTHING`
}

/**
 * SQL: lists the messages of the outbox in `failed` that have no channel left. Each says the paragraphs of its mail, without the
 * greeting and the link. An invitation only repeats a notice.
 */
export const LIST_FAILED = Prisma.sql`
  INSERT INTO "HandMessage" (key, round, kind, "participationId", words, failure, urgent, "createdAt")
  SELECT "dedupeKey", round, kind, payload->>'pageOf', jsonb_build_object('title', payload->>'subject') || coalesce(
    payload->'derived' || '{"isDerived": true}', jsonb_build_object('lines', ARRAY(
      SELECT jsonb_build_object('text', text) FROM unnest(string_to_array(payload->>'text', E'\n\n')) WITH ORDINALITY paragraph(text, nth)
      WHERE nth > 1 AND position('{@' IN text) = 0 ORDER BY nth))),
    "lastError", "urgentBy" IS NOT NULL, "createdAt"
  FROM failed WHERE fallback = '{}' AND payload->>'pageOf' IS NOT NULL AND kind <> 'calendar'
  ON CONFLICT (key) DO UPDATE SET failure = excluded.failure, how = nullif("HandMessage".how, 'sent'),
    "toldAt" = CASE WHEN "HandMessage".how <> 'sent' THEN "HandMessage"."toldAt" END`

/** Lists the waiting messages that `which` selects and that have no other channel. They stay in the outbox, and leave the list when sent. */
export const listWaiting = (which: Prisma.Sql, reason: string, now: Date): Promise<number> =>
  db().$executeRaw`
    WITH failed AS (
      SELECT "dedupeKey", round, kind, payload, fallback, "urgentBy", "createdAt", ${storable(reason).slice(0, 500)}::text AS "lastError"
      FROM "OutboxMessage" m WHERE ${isFree(now)} AND fallback = '{}' AND kind <> 'calendar' AND ${which}
        AND EXISTS (SELECT FROM "Participation" WHERE id = m.payload->>'pageOf')
        AND NOT EXISTS (SELECT FROM "HandMessage" WHERE key = m."dedupeKey" AND failure IS NOT NULL)
      FOR UPDATE SKIP LOCKED)
    ${LIST_FAILED}`

/** These people have read their home as it stood at `now`. It shows their notices and says the other messages. No other page of theirs does. */
export const noteHomeSeen = (participationIds: readonly string[], now: Date): Promise<number> =>
  db().$executeRaw`
    ${PREPARED} UPDATE "HandMessage" m SET "toldAt" = ${now}, how = 'page'
    WHERE "participationId" = ANY(${participationIds}) AND "toldAt" IS NULL AND "createdAt" <= ${now}
      AND (kind = 'notice' OR ${isNews(now)})
      AND NOT (SELECT ${LACKS_JOINING} FROM "Participation" place WHERE id = m."participationId")`

/** 已知悉 for the messages that the home has shown. One that came since then stays. */
export const putNewsAway = (participationId: string): Promise<unknown> =>
  db().$executeRaw`
    UPDATE "HandMessage" m SET how = 'receipt' WHERE "participationId" = ${participationId} AND how = 'page' AND ${IS_SAID_ON_HOME}`

export async function purgeHandMessages(now: Date): Promise<number> {
  const where = { createdAt: { lt: subDays(now, HAND_DAYS) } }
  await db().heardFact.deleteMany({ where })
  return (await db().handMessage.deleteMany({ where })).count
}
