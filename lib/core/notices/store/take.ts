import { addMinutes, addSeconds } from "date-fns"
import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import { Prisma } from "@/lib/generated/prisma/client"
import type { ChannelLimits } from "@/lib/kernel/channel-limits"
import type { SendingChannel } from "@/lib/kernel/channels"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db, type Tx, transaction } from "@/lib/platform/db"
import { IS_UNWORDED } from "../queries/unworded"
import type { MailPayload } from "../schema"

/** After this time a row locked by a dead process can be sent by another one. */
export const LOCK_MINUTES = 1
/** A process that is sending renews its locks so often. */
export const RENEW_SECONDS = 15
/** A lock that ends later than in so many minutes was set before the clock was put back. */
const LONGEST_LOCK = 20
/** A quota's period is counted this much longer (seconds), but at most twice: a message arrives some time after it was taken. */
const ON_THE_WAY = 15

/** `unsureAt`: when it was first handed over without an answer, or by a process that then died. */
export type TakenMessage = Pick<
  Prisma.OutboxMessageModel,
  "id" | "dedupeKey" | "payload" | "attempts" | "urgentBy" | "unsureAt" | "refusedAt" | "fallback"
>

export const SENDING_ORDER = Prisma.sql`"urgentBy" IS NULL, "orderKey" IS NOT NULL, "isBulk", number`

/** SQL condition: the message waits, is not paused, and no server is sending it. */
export const isFree = (now: Date): Prisma.Sql => Prisma.sql`"sentAt" IS NULL AND "failedAt" IS NULL AND NOT paused
  AND ("lockedUntil" IS NULL OR "lockedUntil" <= ${now} OR "lockedUntil" > ${addMinutes(now, LONGEST_LOCK)})`

/** SQL condition: a pause of its channel holds the message `alias` back. */
export function isPausedAt(now: Date, alias: "own" | "m"): Prisma.Sql {
  const message = Prisma.raw(alias)
  return Prisma.sql`EXISTS (SELECT FROM "Channel" line
    WHERE line.kind = ${message}.channel AND "pausedUntil" > ${now} AND "pausedUntil" <= ${addMinutes(now, DAY)}
      AND ("trialAt" IS NULL OR "trialAt" > ${now} OR ${message}."refusedAt" IS NOT NULL))`
}

/** SQL condition: `own` has no words, or is to be merged with a message to the same reader that has none. */
const WAITS_FOR_WORDS = Prisma.sql`payload->'derived' IS NOT NULL AND EXISTS (SELECT FROM "OutboxMessage"
  WHERE ${IS_UNWORDED} AND "failedAt" IS NULL AND NOT paused AND payload->>'pageOf' = own.payload->>'pageOf' OFFSET 0)`

/** SQL condition: a free message may have arrived already. */
export const IS_IN_DOUBT = Prisma.sql`("unsureAt" IS NOT NULL OR "lockedUntil" IS NOT NULL)`

const counted = (seconds: number): number => seconds + Math.min(seconds, ON_THE_WAY)

/** How many more messages a limit for so many seconds allows. */
export const roomLeft = async (
  tx: Tx,
  channel: SendingChannel,
  most: number,
  seconds: number,
  now: Date,
): Promise<number> =>
  most === Infinity
    ? most
    : most -
      (await tx.outboxMessage.count({
        where: { channel, takenAt: { gt: addSeconds(now, -counted(seconds)), lt: addMinutes(now, 1) } },
      }))

/**
 * Marks up to `most` due messages of a channel as being sent and returns them, urgent ones first and large rounds last; none during a pause or after a restore. All
 * servers together take no more than the limits allow, of messages with one order key only the oldest, and one at a time to one phone.
 * Moments further ahead than any of ours come from before the clock was set back, and do not count: no message is put off for longer
 * than a day.
 */
export const takeMessages = (
  channel: SendingChannel,
  most: number,
  { perMinute, perDay, loud }: ChannelLimits,
  now: Date,
): Promise<TakenMessage[]> =>
  transaction(async (tx) => {
    if (loud || Math.min(perMinute, perDay) < Infinity)
      await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${`quota:${channel}`}))`
    const room = Math.min(
      most,
      await roomLeft(tx, channel, perMinute, 60, now),
      await roomLeft(tx, channel, perDay, DAY * 60, now),
    )
    // Refused messages take turns behind the others, so that none can block the head of the queue.
    const isOnTrial = (await tx.channel.count({ where: { kind: channel, trialAt: { not: null } } })) > 0
    const order = isOnTrial ? Prisma.sql`"refusedAt" NULLS FIRST, ${SENDING_ORDER}` : SENDING_ORDER
    const noneToThatPhone = Prisma.sql`AND NOT EXISTS (
      SELECT FROM "OutboxMessage" other WHERE other.payload->>'phone' = own.payload->>'phone' AND other.channel = ${channel}
        AND other."takenAt" IS NOT NULL AND other."lockedUntil" > ${now} AND other."lockedUntil" <= ${addMinutes(now, LONGEST_LOCK)} OFFSET 0)`
    return tx.$queryRaw<TakenMessage[]>`
      WITH due AS MATERIALIZED (
        SELECT id FROM "OutboxMessage" own
        WHERE channel = ${channel} AND ${isFree(now)}
          AND NOT ${isPausedAt(now, "own")} AND NOT EXISTS (SELECT FROM "RestoreHold")
          AND (${IS_UNWORDED}) IS NOT TRUE AND NOT (${WAITS_FOR_WORDS})
          ${loud ? noneToThatPhone : Prisma.empty}
          AND ("nextTryAt" <= ${now} OR "nextTryAt" > ${addMinutes(now, DAY)})
          AND ("orderKey" IS NULL OR number = (
            SELECT min(number) FILTER (WHERE "sentAt" IS NULL AND "failedAt" IS NULL) FROM "OutboxMessage" WHERE "orderKey" = own."orderKey"))
        ORDER BY ${order} LIMIT ${Math.max(0, room)} FOR UPDATE SKIP LOCKED),
      taken AS (UPDATE "OutboxMessage" SET "lockedUntil" = ${addMinutes(now, LOCK_MINUTES)}, "takenAt" = ${now},
        "unsureAt" = coalesce("unsureAt", CASE WHEN "lockedUntil" IS NOT NULL THEN "takenAt" END)
      WHERE id IN (SELECT id FROM due) RETURNING *)
      SELECT id, "dedupeKey", payload, attempts, "urgentBy", "unsureAt", "refusedAt", fallback FROM taken ORDER BY ${order}`
  })

/** Keeps messages from other servers for as long as `work` takes, which can be longer than a lock lasts. */
export async function whileLocked<T>(
  rows: readonly TakenMessage[],
  clock: () => Date,
  work: () => Promise<T>,
): Promise<T> {
  const renew = setInterval(() => {
    const where = { id: { in: rows.map(({ id }) => id) }, lockedUntil: { not: null } }
    // When the database is away the lock runs out, as that of a server that has died.
    db()
      .outboxMessage.updateMany({ where, data: { lockedUntil: addMinutes(clock(), LOCK_MINUTES) } })
      .catch(() => {})
  }, RENEW_SECONDS * 1000)
  return work().finally(() => clearInterval(renew))
}

/** `forHours`: the person has had all that an hour or a day allows. */
export type Held = { readonly until: Date; readonly forHours?: boolean }

/** When a message may leave, if not now: after quiet hours, the vendor's rush, or its limit for one person. */
export async function heldUntil(
  channel: SendingChannel,
  { loud, rushed, perPerson }: ChannelLimits,
  { urgentBy }: TakenMessage,
  { quiet, phone }: MailPayload,
  now: Date,
): Promise<Held | null> {
  const inMinutes = (minutes: number): Date => fromMinutes(toMinutes(now) + minutes)
  const left = loud && quiet && !urgentBy ? quietMinutesLeft(quiet, quiet.zone, now) : 0
  if (left > 0) return { until: inMinutes(left) }
  if (rushed && !urgentBy && toMinutes(now) % 30 === 0) return { until: inMinutes(1) }
  for (const [most, seconds] of perPerson) {
    const [row] = await db().$queryRaw<{ count: number }[]>`
      SELECT count(*)::int FROM "OutboxMessage" WHERE payload->>'phone' = ${phone ?? ""} AND channel = ${channel}
        AND "takenAt" > ${addSeconds(now, -counted(seconds))} AND ("failedAt" IS NULL OR "providerId" IS NOT NULL OR "unsureAt" IS NOT NULL)`
    if ((row?.count ?? 0) > most)
      return { until: addSeconds(now, counted(Math.min(seconds, 600))), forHours: seconds > 600 }
  }
  return null
}
