import { addDays, addSeconds } from "date-fns"
import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { inChunks } from "@/lib/platform/in-chunks"
import { newId } from "@/lib/platform/new-id"
import { DERIVED_SUBJECT } from "../queries/by-hand"
import type { Recipient } from "../queries/mail-writer"
import { IS_UNWORDED } from "../queries/unworded"
import { copyOfKey, noticeRound } from "../rules/mail-key"
import type { MailPayload } from "../schema"
import type { HandMessage } from "../schema/by-hand"
import type { HeardRow, WaitingMessage } from "../schema/heard"
import { moveToRound } from "./heard"
import { dropNeedlessCopies } from "./needless-copies"
import { IS_IN_DOUBT, isFree, isPausedAt, SENDING_ORDER } from "./take"

/** Milliseconds for which a wording counts as fresh. */
const FRESH_FOR = 60_000
/** A message is worded so many seconds before it is due, because a drain that is under way takes it at once. */
const LEAD_SECONDS = 10
/** So many messages of each channel are worded ahead of its sender. */
const QUEUE_HEAD = 300

/** A derived message that waits in the outbox. */
export type DerivedMail = WaitingMessage &
  Pick<Prisma.OutboxMessageModel, "id" | "kind" | "dedupeKey" | "urgentBy" | "isBulk" | "nextTryAt"> & {
    readonly subject: string
    readonly route: Recipient["route"]
    readonly isInDoubt: boolean
    readonly payload: MailPayload & { derived: NonNullable<MailPayload["derived"]> }
  }

/** All that waits for one person about one subject, oldest first. */
export type Backlog = {
  readonly participationId: string
  readonly mails: readonly DerivedMail[]
  readonly byHand: readonly HandMessage[]
  readonly heard: readonly HeardRow[]
}

/** A backlog with the one of its mails that stays, and what that now says. */
export type Reworded = Backlog & { readonly survivor: DerivedMail; readonly payload: MailPayload }

const WORDED_AT = Prisma.sql`(payload->'derived'->>'wordedAt')::numeric`

/**
 * The readers of the derived messages that are about to leave, and have no words, are as they were queued, or were worded too long ago or
 * before another change. Only the head of each channel's queue is looked at.
 */
export function findReadersToReword(
  channels: readonly string[],
  now: Date,
): Promise<{ eventId: string; participationId: string }[]> {
  const soon = addSeconds(now, LEAD_SECONDS)
  return db().$queryRaw`
    SELECT payload->>'eventId' AS "eventId", payload->>'pageOf' AS "participationId"
    FROM unnest(${channels}::text[]) open(name), LATERAL (
      SELECT kind, payload, "createdAt", "isBulk", number FROM "OutboxMessage" m
      WHERE channel = open.name AND ${isFree(now)} AND ("nextTryAt" <= ${soon} OR "nextTryAt" > ${addDays(now, 1)}) AND NOT ${isPausedAt(soon, "m")}
      ORDER BY "refusedAt" NULLS FIRST, ${SENDING_ORDER} LIMIT ${QUEUE_HEAD}) next
    WHERE kind <> 'calendar' AND payload->'derived' IS NOT NULL AND payload->>'pageOf' IS NOT NULL
      AND (${WORDED_AT} <= 1000 * extract(epoch FROM greatest("createdAt", ${new Date(now.getTime() - FRESH_FOR)}::timestamptz))
        OR EXISTS (SELECT FROM "HeardFact" fact
          WHERE "participationId" = payload->>'pageOf' AND 1000 * extract(epoch FROM fact."createdAt") > ${WORDED_AT}))
    GROUP BY 1, 2 ORDER BY bool_and("isBulk"), min(number)`
}

/** Some people of one event, with the channels that are on. */
export type Readers = {
  readonly eventId: string
  readonly ids: readonly string[]
  readonly channels: readonly string[]
}

const waitsFor = ({ eventId, ids, channels }: Readers, now: Date): Prisma.Sql =>
  Prisma.sql`${isFree(now)} AND m.kind <> 'calendar' AND channel = ANY(${channels}) AND payload->>'eventId' = ${eventId}
    AND payload->>'pageOf' = ANY(${ids}) AND payload->'derived' IS NOT NULL`

/** All free derived messages of these readers, due or not, oldest first. */
export const loadDerivedMails = (tx: Tx, readers: Readers, now: Date): Promise<DerivedMail[]> =>
  tx.$queryRaw<DerivedMail[]>`
    SELECT m.id, m.kind, m.round, "dedupeKey", "urgentBy", "isBulk", "nextTryAt", payload, payload->>'pageOf' AS "participationId",
      array_prepend(channel, fallback) AS route, ${IS_IN_DOUBT} AS "isInDoubt", ${DERIVED_SUBJECT} AS subject
    FROM "OutboxMessage" m JOIN "Event" e ON e.id = ${readers.eventId} WHERE ${waitsFor(readers, now)} ORDER BY m.number`

/** Locks the readers' messages, and returns the readers who have just these `mails` still, as they were loaded. */
export async function lockUnchanged(
  tx: Tx,
  readers: Readers,
  mails: readonly DerivedMail[],
  now: Date,
): Promise<Set<string>> {
  const locked = await tx.$queryRaw<Pick<DerivedMail, "id" | "participationId" | "isInDoubt" | "nextTryAt">[]>`
    SELECT m.id, payload->>'pageOf' AS "participationId", ${IS_IN_DOUBT} AS "isInDoubt", "nextTryAt" FROM "OutboxMessage" m
    WHERE ${waitsFor(readers, now)} ORDER BY m.number FOR UPDATE SKIP LOCKED`
  const [were, are] = [mails, locked].map((all) => groupedBy(all, ({ participationId }) => participationId))
  const stateOf = (own: typeof locked = []): string =>
    own.map((mail) => [mail.id, mail.isInDoubt, +mail.nextTryAt]).join()
  return new Set(readers.ids.filter((id) => stateOf(were?.get(id)) === stateOf(are?.get(id))))
}

/** Notes that these messages hold as they are. Those without words are deleted instead. */
export async function keepAsWorded(tx: Tx, ids: readonly string[], now: Date): Promise<void> {
  if (ids.length === 0) return
  await tx.$executeRaw`DELETE FROM "OutboxMessage" WHERE id = ANY(${ids}) AND ${IS_UNWORDED}`
  await tx.$executeRaw`
    UPDATE "OutboxMessage" SET payload = jsonb_set(payload, '{derived,wordedAt}', ${String(now.getTime())}::jsonb) WHERE id = ANY(${ids})`
}

function noticeIdsOf({ mails, byHand }: Backlog): string[] {
  const keys = [...mails.map(({ dedupeKey }) => dedupeKey), ...byHand.map(({ key }) => key)]
  const replaced = mails.flatMap(({ payload }) => payload.derived.noticeIds ?? [])
  return [...new Set([...replaced, ...keys.flatMap((key) => copyOfKey(key)?.noticeId ?? [])])]
}

/** The new values of the surviving row. */
function changedRow(backlog: Reworded): object {
  const { mails, survivor, payload: fresh } = backlog
  const noticeIds = noticeIdsOf(backlog).filter((id) => noticeRound(id) !== survivor.round)
  const payload = { ...fresh, derived: noticeIds.length > 0 ? { ...fresh.derived, noticeIds } : fresh.derived }
  return {
    id: survivor.id,
    payload,
    // Under its old id the other side would drop it as a repeat.
    newId: survivor.isInDoubt && mails.length > 1 ? newId() : null,
    urgentBy: mails.findLast(({ urgentBy }) => urgentBy !== null)?.urgentBy,
    isBulk: mails.every(({ isBulk }) => isBulk),
    nextTryAt: new Date(Math.min(...mails.map(({ nextTryAt }) => nextTryAt.getTime()))),
  }
}

/** Gives each survivor its new text and all that its backlog announced. A line on 待通知 stays there until the survivor is sent. */
export async function saveReworded(tx: Tx, backlogs: readonly Reworded[]): Promise<void> {
  const joined = backlogs.filter(({ mails, byHand, survivor }) =>
    [...mails, ...byHand].some(({ round }) => round !== survivor.round),
  )
  for (const [round, some] of groupedBy(joined, ({ survivor }) => survivor.round)) {
    const rows = some.map(
      ({ participationId, heard }) => [participationId, heard.filter((row) => row.round !== round)] as const,
    )
    await moveToRound(tx, new Map(rows), round)
    const keys = some.flatMap(({ byHand }) => byHand.map(({ key }) => key))
    await tx.$executeRaw`UPDATE "HandMessage" SET round = ${round} WHERE key = ANY(${keys})`
  }
  await inChunks<Reworded, object>(
    backlogs,
    changedRow,
    (rows) => tx.$executeRaw`
      UPDATE "OutboxMessage" m SET id = coalesce("newId", m.id), payload = m.payload || fresh.payload,
        "urgentBy" = fresh."urgentBy", "isBulk" = fresh."isBulk", "nextTryAt" = fresh."nextTryAt",
        "unsureAt" = CASE WHEN "newId" IS NULL THEN "unsureAt" END, "lockedUntil" = CASE WHEN "newId" IS NULL THEN "lockedUntil" END
      FROM json_to_recordset(${JSON.stringify(rows)}::json) fresh(id text, "newId" text, payload jsonb, "urgentBy" text, "isBulk" boolean, "nextTryAt" timestamptz)
      WHERE m.id = fresh.id`,
  )
}

/** Clears up after deleted mails that had nothing left to say. Their readers are up to date, so the copies that remain count as sent. */
export async function settleVanished(tx: Tx, backlogs: readonly Backlog[], now: Date): Promise<void> {
  if (backlogs.length === 0) return
  const keys = backlogs.flatMap(({ byHand }) => byHand.map(({ key }) => key))
  await tx.$executeRaw`DELETE FROM "HandMessage" WHERE key = ANY(${keys}) AND "toldAt" IS NULL`
  const copies = backlogs.flatMap((backlog) =>
    noticeIdsOf(backlog).map((notice) => ({ notice, reader: backlog.participationId })),
  )
  await dropNeedlessCopies(
    tx,
    copies.map(({ notice, reader }) => ({ noticeId: notice, participationId: reader })),
  )
  await tx.$executeRaw`
    UPDATE "NoticeRecipient" SET "mailedAt" = ${now} FROM json_to_recordset(${JSON.stringify(copies)}::json) vanished(notice text, reader text)
    WHERE "noticeId" = notice AND "participationId" = reader AND "mailedAt" IS NULL AND "readAt" IS NULL`
  await tx.$executeRaw`
    DELETE FROM "OutboxMessage" robot
    WHERE channel = 'robot' AND round = ANY(${[...new Set(copies.map(({ notice }) => noticeRound(notice)))]}) AND ${isFree(now)}
      AND NOT EXISTS (SELECT FROM "OutboxMessage" WHERE round = robot.round AND channel <> 'robot')
      AND NOT EXISTS (SELECT FROM "HandMessage" WHERE round = robot.round)`
}
