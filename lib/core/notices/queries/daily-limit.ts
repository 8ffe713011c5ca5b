import { subHours } from "date-fns"
import { openChannels } from "@/lib/core/channels/queries"
import { limitsOf } from "@/lib/kernel/channel-limits"
import type { SendingChannel } from "@/lib/kernel/channels"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import type { DailyLimit, OverLimit } from "../schema/daily-limit"

/** How much of its limit for 24 hours a channel has left. Null when it is off or has no limit. */
export async function loadDailyLimit(tx: Tx, channel: SendingChannel): Promise<DailyLimit | null> {
  const settings = (await openChannels(tx)).get(channel)
  const perDay = settings ? limitsOf(channel, settings).perDay : Infinity
  if (perDay === Infinity) return null
  const OR = [{ takenAt: { gt: subHours(clock.now(), 24) } }, { sentAt: null, failedAt: null, paused: false }]
  return { perDay, left: perDay - (await tx.outboxMessage.count({ where: { channel, OR } })) }
}

/** The channels whose limits a round exceeds. `round` counts its messages, which are in the outbox already. */
export async function loadOverLimit(
  tx: Tx,
  round: readonly { channel: SendingChannel; count: number }[],
): Promise<OverLimit[]> {
  const over: OverLimit[] = []
  for (const { channel, count } of round) {
    const limit = await loadDailyLimit(tx, channel)
    if (limit && limit.left < 0) over.push({ channel, perDay: limit.perDay, count: Math.min(count, -limit.left) })
  }
  return over
}
