import { Prisma } from "@/lib/generated/prisma/client"
import type { SendingChannel } from "@/lib/kernel/channels"
import { purgeLookups } from "@/lib/platform/channels/members"
import { db, type Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { insertRows } from "@/lib/platform/row-sql"
import { isInJob } from "@/lib/platform/running-job"
import { UNDO_SECONDS } from "../rules/retry"
import { MESSAGE_DIGEST } from "../rules/sent-before"
import type { MailPayload } from "../schema"
import { noteMessageKeys } from "./written-keys"

export type OutgoingMail = {
  kind: string
  dedupeKey: string
  payload: MailPayload
  channel?: SendingChannel
  fallback?: SendingChannel[]
  round?: string
  urgentBy?: string
  orderKey?: string
  isBulk?: boolean
  nextTryAt?: Date
}

/** A change of somebody's schedule is left alone: the same words can be news again. */
const unlessSentBeforeRestore = (now: Date): Prisma.Sql => Prisma.sql`WHERE payload->'derived' IS NOT NULL
  OR NOT EXISTS (SELECT FROM "SentBeforeRestore" WHERE until > ${now} AND digest = ${Prisma.raw(MESSAGE_DIGEST)})`

/**
 * Adds messages to the outbox in the caller's transaction, so they are sent only if the change is committed. Messages
 * with an existing `dedupeKey` are ignored, and so are those that a job had already sent before a restore. Returns the number of new messages.
 */
export async function enqueue(tx: Tx, messages: readonly OutgoingMail[], now: Date): Promise<number> {
  if (messages.length === 0) return 0
  const rows = messages.map((message) => ({ ...message, id: newId() }))
  noteMessageKeys(
    tx,
    "outbox",
    rows.map(({ dedupeKey }) => dedupeKey),
  )
  return tx.$executeRaw`
      INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload, "urgentBy", "orderKey", channel, fallback, round, "isBulk", "nextTryAt", "createdAt", "byJob")
      SELECT id, kind, "dedupeKey", payload, "urgentBy", "orderKey", coalesce(channel, 'mail'), coalesce(fallback, '{}'), coalesce(round, ''),
        coalesce("isBulk", false), coalesce("nextTryAt", ${now}), ${now}, ${isInJob()}
      FROM json_populate_recordset(NULL::"OutboxMessage", ${JSON.stringify(rows)}::json)
      ${isInJob() ? unlessSentBeforeRestore(now) : Prisma.empty} ON CONFLICT DO NOTHING`
}

/** The same for plain mails, as one part of a WITH statement (insertRows). */
export const enqueueWith = (messages: readonly OutgoingMail[], now: Date, after: Prisma.Sql): Prisma.Sql =>
  messages.length === 0
    ? Prisma.empty
    : Prisma.sql`${insertRows("OutboxMessage", rowsOf(messages, now), after)} ON CONFLICT DO NOTHING`

/** Lets the event's messages that were written `now` wait, unless they are urgent, so that a quick correction replaces them. */
export const delayNewMessages = (tx: Tx, eventId: string, now: Date): Promise<number> =>
  tx.$executeRaw`
    UPDATE "OutboxMessage" SET "nextTryAt" = ${new Date(now.getTime() + UNDO_SECONDS * 1000)}
    WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND "urgentBy" IS NULL AND "createdAt" = ${now} AND payload->>'eventId' = ${eventId}`

/** How long mails are kept, in days: what was sent until nobody asks about it, what failed until somebody has seen it. */
const KEPT = { sent: 30, failed: 180 }

/** Deletes old messages, which hold names and addresses, and old look-ups of members. Returns the number of messages. */
export async function purgeOutbox(now: Date): Promise<number> {
  const before = (days: number) => ({ lt: new Date(now.getTime() - days * 86_400_000) })
  await purgeLookups(now)
  await db().sentBeforeRestore.deleteMany({ where: { until: { lt: now } } })
  const old = [{ sentAt: before(KEPT.sent) }, { failedAt: before(KEPT.failed) }]
  return (await db().outboxMessage.deleteMany({ where: { OR: old } })).count
}

const rowsOf = (messages: readonly OutgoingMail[], now: Date) =>
  messages.map(({ kind, dedupeKey, payload }) => ({
    id: newId(),
    kind,
    dedupeKey,
    payload: payload satisfies Prisma.InputJsonObject,
    nextTryAt: now,
    createdAt: now,
  }))
