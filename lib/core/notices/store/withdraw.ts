// The one rule for stored messages: a later one about the same replaces the earlier, and one whose cause has ended is withdrawn.

import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { withoutVoid } from "../rules/by-hand"
import { handWords, WITHDRAWN } from "../schema/by-hand"

/** No home says their stored words, and the list joins them when it is read, because it matters what a reader has missed. */
const JOINED = ["notice", "reminder", "follow-up"]

const IS_UNSENT = Prisma.sql`"sentAt" IS NULL AND "failedAt" IS NULL AND "lockedUntil" IS NULL`

type Reader = { readonly participationId: string; readonly personId: string }
type Row = Reader & { key: string; words: unknown; toldAt: Date | null }

/** What nobody has passed on is deleted once nothing is left of it. The rest stays for the record. */
async function withdraw(
  tx: Tx,
  which: Prisma.Sql,
  endedFor: (reader: Reader) => readonly (string | undefined)[],
): Promise<void> {
  const rows = await tx.$queryRaw<Row[]>`
    SELECT m.key, m."participationId", place."personId", m.words, m."toldAt"
    FROM "HandMessage" m JOIN "Participation" place ON place.id = m."participationId"
    WHERE ${which} AND m.kind <> ALL(${JOINED}) AND m.words->'until' IS DISTINCT FROM to_jsonb(${WITHDRAWN}::int)
      AND jsonb_path_exists(m.words, '$.**.about')`
  const gone: string[] = []
  for (const { key, toldAt, ...row } of rows) {
    const words = withoutVoid(handWords.parse(row.words), endedFor(row))
    if (words?.until === WITHDRAWN && !toldAt) gone.push(key)
    else if (words) await tx.handMessage.updateMany({ where: { key }, data: { words } })
  }
  if (gone.length > 0) await tx.handMessage.deleteMany({ where: { key: { in: gone } } })
}

/** Takes what a new `round` is about out of the earlier messages to its readers, whichever way it reaches them. */
export const withdrawReplaced = (
  tx: Tx,
  { round, to }: { round: string; to: readonly string[] },
  aboutOf: (participationId: string) => readonly (string | undefined)[],
): Promise<void> =>
  withdraw(tx, Prisma.sql`m."participationId" = ANY(${to}) AND m.round <> ${round}`, ({ participationId }) =>
    aboutOf(participationId),
  )

/** Takes what was said `about` these things off the homes and the list 待通知, in the caller's transaction: for one person, or else for all. */
export async function withdrawAbout(tx: Tx, ended: readonly { about: string; personId?: string }[]): Promise<void> {
  if (ended.length === 0) return
  const abouts = ended.map(({ about }) => about)
  const which = Prisma.sql`(m.words->>'about' = ANY(${abouts}) OR EXISTS (
    SELECT FROM jsonb_array_elements(m.words->'lines') line WHERE line->>'about' = ANY(${abouts})))`
  await withdraw(tx, which, (reader) =>
    ended.filter(({ personId = reader.personId }) => personId === reader.personId).map(({ about }) => about),
  )
}

/**
 * Takes whole alarms and requests off the homes and the list, and out of the outbox if they have not left it. `keys`: those of their
 * rounds, or the beginning of them.
 */
export async function withdrawRounds(tx: Tx, keys: readonly string[]): Promise<void> {
  if (keys.length === 0) return
  const OR = keys.map((startsWith) => ({ round: { startsWith } }))
  await tx.handMessage.deleteMany({ where: { OR, toldAt: null } })
  await tx.$executeRaw`
    UPDATE "HandMessage" SET words = words || jsonb_build_object('until', ${WITHDRAWN}::int) WHERE round ^@ ANY(${keys})`
  await tx.outboxMessage.deleteMany({ where: { OR, sentAt: null, failedAt: null, lockedUntil: null } })
}

/** Takes the messages to these people out of the outbox, if they have not left it. `key`: the beginning of those of their rounds. */
export async function withdrawUnsent(tx: Tx, key: string, participationIds: readonly string[]): Promise<void> {
  await tx.$executeRaw`
    DELETE FROM "OutboxMessage" WHERE round ^@ ${key} AND payload->>'pageOf' = ANY(${participationIds}) AND ${IS_UNSENT}`
}

/** A reminder that has not reached its reader. `since`: when its round was written. */
export type WaitingReminder = Reader & Readonly<Record<"key" | "round" | "eventId", string>> & { readonly since: Date }

/**
 * The messages of the rounds that begin so, oldest first, in one event or (null) in all: those in the outbox, unless they are paused, and
 * those on the list 待通知 whose occasion is ahead.
 */
export const loadWaiting = async (
  tx: Tx,
  rounds: readonly string[],
  eventId: string | null,
  now: Date,
): Promise<WaitingReminder[]> =>
  rounds.length === 0
    ? []
    : tx.$queryRaw<WaitingReminder[]>`
    WITH waiting AS (
      SELECT "dedupeKey" AS key, round, payload->>'pageOf' AS "participationId" FROM "OutboxMessage"
      WHERE round ^@ ANY(${rounds}) AND ${IS_UNSENT} AND NOT paused
        AND NOT EXISTS (SELECT FROM "HandMessage" WHERE key = "dedupeKey" AND "toldAt" IS NOT NULL)
      UNION SELECT key, round, "participationId" FROM "HandMessage" WHERE round ^@ ANY(${rounds}) AND "toldAt" IS NULL AND due > ${now}),
    written AS (SELECT round, min("createdAt") AS at FROM "OutboxMessage" WHERE round IN (SELECT round FROM waiting) GROUP BY round)
    SELECT waiting.*, "personId", "eventId", coalesce(written.at, ${now}) AS since
    FROM waiting JOIN "Participation" place ON place.id = "participationId" LEFT JOIN written USING (round)
    WHERE "eventId" = coalesce(${eventId}, "eventId") ORDER BY since`

export async function withdrawWaiting(tx: Tx, messages: readonly WaitingReminder[]): Promise<void> {
  const keys = messages.map(({ key }) => key)
  if (keys.length === 0) return
  await tx.$executeRaw`
    WITH listed AS (DELETE FROM "HandMessage" WHERE key = ANY(${keys}) AND "toldAt" IS NULL)
    DELETE FROM "OutboxMessage" WHERE "dedupeKey" = ANY(${keys}) AND ${IS_UNSENT}`
}
