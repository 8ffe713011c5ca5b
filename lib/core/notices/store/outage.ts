import { addMinutes } from "date-fns"
import { noteChannel } from "@/lib/core/channels/store"
import { Prisma } from "@/lib/generated/prisma/client"
import type { ChannelLimits } from "@/lib/kernel/channel-limits"
import type { SendingChannel } from "@/lib/kernel/channels"
import { DAY } from "@/lib/kernel/day-minutes"
import { storable } from "@/lib/kernel/storable"
import { db } from "@/lib/platform/db"
import { log } from "@/lib/platform/log"
import { listWaiting } from "./by-hand"
import { giveUp } from "./settle"
import { roomLeft } from "./take"

// What happens while a channel takes nothing.

/** Minutes after which the messages of a channel that is down go on by their next one. Urgent ones do not wait for that. */
export const PATIENCE = 10
/** Minutes after which a channel is asked again, unless its answer says otherwise. */
export const USUAL_PAUSE = 1

/** SQL condition: the message would have left but for a fault of its channel. It is urgent, unless `all`. */
const isHeldUp = (channel: SendingChannel, reason: string, all: boolean, now: Date): Prisma.Sql =>
  Prisma.sql`channel = ${channel} AND "sentAt" IS NULL AND NOT paused AND coalesce("lockedUntil" < ${now}, true)
    AND (coalesce("lastError" = ${reason}, false) OR "nextTryAt" <= ${now} OR "refusedAt" IS NOT NULL)
    AND (${all} OR "urgentBy" IS NOT NULL)`

/** Sends the waiting messages of a channel that cannot be used by their next one. */
export const passOver = (channel: SendingChannel, reason: string, now: Date): Promise<void> =>
  giveUp(Prisma.sql`fallback <> '{}' AND ${isHeldUp(channel, reason, true, now)}`, reason, now)

/** `onlyRefused`: the other messages are about to be tried. */
type Outage = { readonly reason: string; readonly since: Date; readonly until: Date; readonly onlyRefused?: boolean }

/**
 * Messages go on by their next channel. Those without one are kept, and their readers are listed under "To be told". A pause of seconds
 * is waited out, also by urgent messages, unless the channel has been failing for a minute.
 */
async function passOverIn(outage: Outage, channel: SendingChannel, now: Date): Promise<void> {
  const { reason, since, until, onlyRefused = false } = outage
  if (until < addMinutes(since, 1)) return
  const heldUp = isHeldUp(channel, reason, addMinutes(since, PATIENCE) <= now, now)
  const which = onlyRefused ? Prisma.sql`${heldUp} AND "refusedAt" IS NOT NULL` : heldUp
  await giveUp(Prisma.sql`fallback <> '{}' AND ${which}`, reason, now)
  await listWaiting(which, reason, now)
}

/** `isUnproven`: the fault may lie with the refused messages alone, so the others wait only for USUAL_PAUSE. */
type Pause = { readonly reason: string; readonly minutes?: number; readonly isUnproven?: boolean }

/** Pauses a channel for all servers. `release` then gives back the messages in hand, so that nobody takes them before the pause holds. */
export async function channelDown(
  channel: SendingChannel,
  { reason: fault, minutes = USUAL_PAUSE, isUnproven }: Pause,
  now: Date,
  release?: () => Promise<void>,
): Promise<void> {
  const reason = storable(fault).slice(0, 500)
  log.error("mail_server", { channel, reason })
  const until = addMinutes(now, minutes)
  const since = await noteChannel(channel, reason, now, until, isUnproven ? addMinutes(now, USUAL_PAUSE) : null)
  await release?.()
  await passOverIn({ reason, since, until }, channel, now)
}

/** Whether a channel is paused, or has sent all that the office allows in a day. Its messages then go on by their next one in time. */
export async function waitOutPause(channel: SendingChannel, { perDay }: ChannelLimits, now: Date): Promise<boolean> {
  const paused = await db().channel.findFirst({
    where: { kind: channel, pausedUntil: { gt: now, lte: addMinutes(now, DAY) } },
  })
  if (paused?.pausedUntil) {
    const onlyRefused = paused.trialAt !== null && paused.trialAt <= now
    await passOverIn(
      { reason: paused.lastError, since: paused.downSince ?? now, until: paused.pausedUntil, onlyRefused },
      channel,
      now,
    )
    if (!onlyRefused) return true
  }
  if ((await roomLeft(db(), channel, perDay, DAY * 60, now)) > 0) return false
  await channelDown(channel, { reason: "own_quota", minutes: PATIENCE }, now)
  return true
}
