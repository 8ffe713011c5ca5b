import { addMinutes } from "date-fns"
import { quietMinutesLeft } from "@/lib/events/rules/quiet"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { SendingChannel } from "@/lib/kernel/channels"
import { CHANNEL_LIMITS } from "@/lib/kernel/channels"
import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { db, transaction } from "@/lib/platform/db"
import type { MailPayload } from "../schema"

/** After this time a row locked by a dead process can be sent by another one. */
export const LOCK_MINUTES = 10
/** A quota's minute is counted this much longer (milliseconds): a message arrives some time after it was taken. */
const ON_THE_WAY = 15_000

/** `unsureAt`: when it was first handed over without an answer, or by a process that then died. */
export type TakenMessage = Pick<
  Prisma.OutboxMessageModel,
  "id" | "dedupeKey" | "payload" | "attempts" | "urgentBy" | "unsureAt" | "fallback"
>

const since = (now: Date, minutes: number): Date => new Date(now.getTime() - minutes * 60_000 - ON_THE_WAY)

/**
 * Marks up to `most` due messages of a channel as being sent and returns them, urgent ones first. All servers together take no more
 * than `perMinute`, and of messages with one order key only the oldest. Moments further ahead than any of ours come from before the
 * clock was set back, and do not count: no message is put off for longer than a day.
 */
export const takeMessages = (
  channel: SendingChannel,
  most: number,
  perMinute: number,
  now: Date,
): Promise<TakenMessage[]> =>
  transaction(async (tx) => {
    let room = most
    if (perMinute < Infinity) {
      await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${`quota:${channel}`}))`
      room = Math.min(
        most,
        perMinute -
          (await tx.outboxMessage.count({
            where: { channel, takenAt: { gt: since(now, 1), lt: addMinutes(now, 1) } },
          })),
      )
    }
    return tx.$queryRaw<TakenMessage[]>`
      WITH due AS MATERIALIZED (
        SELECT id FROM "OutboxMessage" own
        WHERE channel = ${channel} AND "sentAt" IS NULL AND "failedAt" IS NULL AND NOT paused
          AND ("nextTryAt" <= ${now} OR "nextTryAt" > ${addMinutes(now, DAY)})
          AND ("lockedUntil" IS NULL OR "lockedUntil" <= ${now} OR "lockedUntil" > ${addMinutes(now, 2 * LOCK_MINUTES)})
          AND ("orderKey" IS NULL OR number = (
            SELECT min(number) FILTER (WHERE "sentAt" IS NULL AND "failedAt" IS NULL) FROM "OutboxMessage" WHERE "orderKey" = own."orderKey"))
        ORDER BY "urgentBy" IS NULL, "orderKey" IS NOT NULL, number LIMIT ${Math.max(0, room)} FOR UPDATE SKIP LOCKED)
      UPDATE "OutboxMessage" SET "lockedUntil" = ${addMinutes(now, LOCK_MINUTES)}, "takenAt" = ${now},
        "unsureAt" = coalesce("unsureAt", CASE WHEN "lockedUntil" IS NOT NULL THEN "takenAt" END)
      WHERE id IN (SELECT id FROM due) RETURNING id, "dedupeKey", payload, attempts, "urgentBy", "unsureAt", fallback`
  })

/** When a message may leave, if not now: after quiet hours, the vendor's rush, or its limit for one person. */
export async function heldUntil(
  channel: SendingChannel,
  { urgentBy }: TakenMessage,
  { quiet, phone }: MailPayload,
  now: Date,
): Promise<Date | null> {
  const { loud, rushed, perPerson } = CHANNEL_LIMITS[channel]
  const inMinutes = (minutes: number): Date => fromMinutes(toMinutes(now) + minutes)
  const left = loud && quiet && !urgentBy ? quietMinutesLeft(quiet, quiet.zone, now) : 0
  if (left > 0) return inMinutes(left)
  if (rushed && !urgentBy && toMinutes(now) % 30 === 0) return inMinutes(1)
  for (const [most, minutes] of perPerson) {
    const [row] = await db().$queryRaw<{ count: number }[]>`
      SELECT count(*)::int FROM "OutboxMessage" WHERE payload->>'phone' = ${phone ?? ""} AND channel = ${channel} AND "takenAt" > ${since(now, minutes)}`
    if ((row?.count ?? 0) > most) return inMinutes(Math.min(minutes, 10) + 1)
  }
  return null
}
