import { addMinutes, differenceInMinutes } from "date-fns"
import { causeAndWords } from "@/lib/core/channels/rules"
import { Prisma } from "@/lib/generated/prisma/client"
import { reasonText, type SendingChannel } from "@/lib/kernel/channels"
import { MOST_ATTEMPTS } from "@/lib/kernel/retry"
import { storable } from "@/lib/kernel/storable"
import type { SendFailure } from "@/lib/platform/channels/sender"
import { db } from "@/lib/platform/db"
import { assignBlame, type Blame, type Evidence } from "../rules/blame"
import { listWaiting } from "./by-hand"
import { channelDown, PATIENCE, USUAL_PAUSE } from "./outage"
import { isFree, type TakenMessage } from "./take"

// Refusals that may concern one message or the whole account. docs/operating/channels.md describes the rule.

/** So many refusals in a row end a round. */
const FIRST_TRIAL = 10
/** `Channel.unknownIds` keeps so many. */
const REMEMBERED = 200

/** SQL: whom the message `alias` is for. A robot's posts have no recipient, so each counts for itself. */
const recipientOf = (alias: "own" | "other"): Prisma.Sql =>
  Prisma.raw(`coalesce(nullif(${alias}.payload->>'to', ''), nullif(${alias}.payload->>'phone', ''), ${alias}.id)`)

async function loadEvidence({ id, attempts }: TakenMessage): Promise<Evidence> {
  const [found] = await db().$queryRaw<Omit<Evidence, "attempts">[]>`
    SELECT (SELECT count(DISTINCT ${recipientOf("other")})::int FROM "OutboxMessage" other
        WHERE other.id = ANY(line."unknownIds") AND ${recipientOf("other")} <> ${recipientOf("own")}) AS "othersRefused",
      EXISTS (SELECT FROM "OutboxMessage" WHERE channel = own.channel AND "sentAt" >= own."createdAt") AS "isAmongAccepted",
      (own.id <> ALL(coalesce(line."unknownIds", '{}')) AND (SELECT bool_and("refusedAt" IS NULL) FROM "OutboxMessage"
        WHERE channel = own.channel AND "sentAt" >= own."refusedAt")) IS TRUE AS "isOvertaken"
    FROM "OutboxMessage" own LEFT JOIN "Channel" line ON line.kind = own.channel WHERE own.id = ${id}`
  // A message can be withdrawn while it is being sent.
  return { othersRefused: 0, isAmongAccepted: false, isOvertaken: false, ...found, attempts }
}

/** Adds a message to those refused since the last one was accepted. */
async function recordRefusal(channel: SendingChannel, id: string, now: Date): Promise<void> {
  await db().outboxMessage.updateMany({ where: { id }, data: { refusedAt: now } })
  await db().$executeRaw`
    INSERT INTO "Channel" AS old (kind, "unknownIds", "refusedAt") VALUES (${channel}, ARRAY[${id}::text], ${now})
    ON CONFLICT (kind) DO UPDATE SET "refusedAt" = excluded."refusedAt", "unknownIds" = CASE WHEN ${id} = ANY(old."unknownIds")
      THEN old."unknownIds" ELSE (old."unknownIds" || excluded."unknownIds")[1:${REMEMBERED}::int] END`
}

/** Keeps a message for after the pause, and lets those wait again that have failed since the last one was accepted. */
async function keepForLater(channel: SendingChannel, row: TakenMessage, attempts: number, reason: string, now: Date) {
  const wait = { nextTryAt: addMinutes(now, USUAL_PAUSE), lastError: storable(reason).slice(0, 500) }
  await db().outboxMessage.updateMany({
    where: { id: row.id, sentAt: null },
    data: { ...wait, attempts, lockedUntil: null, takenAt: null },
  })
  await db().$executeRaw`
    UPDATE "OutboxMessage" m SET "failedAt" = NULL, "nextTryAt" = ${wait.nextTryAt}, "lastError" = ${wait.lastError} FROM "Channel" line
    WHERE line.kind = ${channel} AND m.id = ANY(line."unknownIds") AND "failedAt" IS NOT NULL AND fallback = '{}'
      AND "unsureAt" IS NULL AND attempts < ${MOST_ATTEMPTS} AND m."lastError" <> 'stopped'`
  if (row.refusedAt) await listWaiting(Prisma.sql`id = ${row.id}`, reason, now)
}

/** The reason to show for the channel. Words about one recipient would mislead there. */
function reasonOfChannel({ fault, reason }: SendFailure): string {
  if (fault === "server") return reason
  return reasonText(fault === "unknown" ? "unknown_answer" : "all_refused", causeAndWords(reason).reason)
}

/** Decides whom a refusal concerns and records it. If that is the account, the message is kept. Otherwise the caller settles it. */
export async function weighRefusal(
  channel: SendingChannel,
  row: TakenMessage,
  failure: SendFailure,
  now: Date,
): Promise<Blame> {
  const evidence = await loadEvidence(row)
  const ofAccount = failure.fault === "server" ? causeAndWords(failure.reason).cause : null
  const blame = assignBlame({ ofAccount, isOfRecipient: failure.refusal?.ofRecipient !== undefined }, evidence)
  if (blame !== "message") await recordRefusal(channel, row.id, now)
  if (blame === "account")
    await keepForLater(channel, row, row.attempts + Number(evidence.isOvertaken), reasonOfChannel(failure), now)
  return blame
}

/**
 * How many messages a round tries in a row while the account seems to be at fault. For new messages that is as many as have been
 * refused so far, so the number doubles with each round, and even a long queue is soon tried to its end.
 */
export async function countTrials(channel: SendingChannel, { refusedAt }: TakenMessage): Promise<number> {
  if (refusedAt) return FIRST_TRIAL
  const where = { channel, sentAt: null, failedAt: null, refusedAt: { not: null } }
  return Math.max(FIRST_TRIAL, await db().outboxMessage.count({ where }))
}

/**
 * Pauses a channel whose round has ended with this refusal, unless another connection has had a message accepted since.
 * `release` gives back the messages in hand.
 */
export async function pauseAfterRefusals(
  channel: SendingChannel,
  failure: SendFailure,
  now: Date,
  release?: () => Promise<void>,
): Promise<void> {
  const line = await db().channel.findUnique({ where: { kind: channel } })
  if (!line?.unknownIds.length) return release?.()
  const grown = Math.min(PATIENCE, differenceInMinutes(now, line.downSince ?? now))
  const asked = (failure.fault === "server" && failure.minutes) || USUAL_PAUSE
  const pause = { reason: reasonOfChannel(failure), minutes: Math.max(asked, grown), isUnproven: true }
  await channelDown(channel, pause, now, async () => {
    await release?.()
    // The pause now holds the kept messages, and they leave as soon as it is ended.
    await db().$executeRaw`
      UPDATE "OutboxMessage" SET "nextTryAt" = ${now} WHERE id IN (
        SELECT id FROM "OutboxMessage" WHERE channel = ${channel} AND ${isFree(now)} AND "refusedAt" IS NOT NULL
          AND "nextTryAt" > ${now} AND "nextTryAt" <= ${addMinutes(now, USUAL_PAUSE)} FOR UPDATE SKIP LOCKED)`
  })
}
