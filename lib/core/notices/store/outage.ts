import { addMinutes } from "date-fns"
import { noteChannel } from "@/lib/core/channels/store"
import { Prisma } from "@/lib/generated/prisma/client"
import type { ChannelLimits } from "@/lib/kernel/channel-limits"
import { reasonText, type SendingChannel } from "@/lib/kernel/channels"
import { DAY } from "@/lib/kernel/day-minutes"
import { MOST_ATTEMPTS } from "@/lib/kernel/retry"
import { storable } from "@/lib/kernel/storable"
import type { SendFailure } from "@/lib/platform/channels/sender"
import { db } from "@/lib/platform/db"
import { log } from "@/lib/platform/log"
import { giveUp } from "./settle"
import { roomLeft, type TakenMessage } from "./take"

// What happens while a channel takes nothing.

/** Minutes after which the messages of a channel that is down go on by their next one. Urgent ones do not wait for that. */
export const PATIENCE = 10
/** Minutes after which a channel is asked again, unless its answer says otherwise. */
const USUAL_PAUSE = 1
/** So many unknown answers without a success between them concern the channel, which is then paused for UNKNOWN_PAUSE minutes. */
const UNKNOWN_IN_A_ROW = 3
const UNKNOWN_PAUSE = 1

/** Sends the waiting messages of a channel that cannot be used by their next one: the urgent ones, or all. */
export const passOver = (channel: SendingChannel, reason: string, all: boolean, now: Date): Promise<void> =>
  giveUp(
    Prisma.sql`channel = ${channel} AND "sentAt" IS NULL AND fallback <> '{}' AND NOT paused AND coalesce("lockedUntil" < ${now}, true)
    AND (coalesce("lastError" = ${reason}, false) OR "nextTryAt" <= ${now}) AND (${all} OR "urgentBy" IS NOT NULL)`,
    reason,
    now,
  )

type Outage = { readonly reason: string; readonly since: Date; readonly until: Date }

/** A pause of seconds is waited out, also by urgent messages, unless the channel has been failing for a minute. */
async function passOverIn({ reason, since, until }: Outage, channel: SendingChannel, now: Date): Promise<void> {
  if (until >= addMinutes(since, 1)) await passOver(channel, reason, addMinutes(since, PATIENCE) <= now, now)
}

/** Pauses a channel for all servers. `release` then gives back the messages in hand, so that nobody takes them before the pause holds. */
export async function channelDown(
  channel: SendingChannel,
  { reason: fault, minutes = USUAL_PAUSE }: Pick<SendFailure, "reason" | "minutes">,
  now: Date,
  release?: () => Promise<void>,
): Promise<void> {
  const reason = storable(fault).slice(0, 500)
  log.error("mail_server", { channel, reason })
  const until = addMinutes(now, minutes)
  const since = await noteChannel(channel, reason, now, until)
  await release?.()
  await passOverIn({ reason, since, until }, channel, now)
}

/** Whether a channel is paused, or has sent all that the office allows in a day. Its messages then go on by their next one in time. */
export async function waitOutPause(channel: SendingChannel, { perDay }: ChannelLimits, now: Date): Promise<boolean> {
  const paused = await db().channel.findFirst({
    where: { kind: channel, pausedUntil: { gt: now, lte: addMinutes(now, DAY) } },
  })
  if (paused?.pausedUntil) {
    await passOverIn(
      { reason: paused.lastError, since: paused.downSince ?? now, until: paused.pausedUntil },
      channel,
      now,
    )
    return true
  }
  if ((await roomLeft(db(), channel, perDay, DAY * 60, now)) > 0) return false
  await channelDown(channel, { reason: "own_quota", minutes: PATIENCE }, now)
  return true
}

/**
 * Notes an answer that is in no table. Returns it as it is while it may concern one message, and as an outage once it has repeated.
 * The messages that it had made fail for good then wait again. A mail server puts one mail off many times, so there only different
 * mails count.
 */
export async function noteUnknownAnswer(
  channel: SendingChannel,
  { id }: TakenMessage,
  answer: SendFailure,
  now: Date,
): Promise<SendFailure> {
  const [row] = await db().$queryRaw<{ unknownIds: string[] }[]>`
    INSERT INTO "Channel" AS old (kind, "unknownIds") VALUES (${channel}, ARRAY[${id}::text])
    ON CONFLICT (kind) DO UPDATE SET "unknownIds" = (excluded."unknownIds" || old."unknownIds")[1:20] RETURNING "unknownIds"`
  const ids = row?.unknownIds ?? []
  if ((channel === "mail" ? new Set(ids).size : ids.length) < UNKNOWN_IN_A_ROW) return answer
  await db().outboxMessage.updateMany({
    where: {
      id: { in: ids },
      failedAt: { not: null },
      fallback: { isEmpty: true },
      attempts: { lt: MOST_ATTEMPTS },
      lastError: { not: "stopped" },
    },
    data: { failedAt: null, nextTryAt: addMinutes(now, PATIENCE) },
  })
  return { sent: false, fault: "server", minutes: UNKNOWN_PAUSE, reason: reasonText("unknown_answer", answer.reason) }
}
