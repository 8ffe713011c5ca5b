import { openChannels } from "@/lib/core/channels/queries"
import { isHeldAfterRestore } from "@/lib/core/office/queries/restore-hold"
import { limitsOf } from "@/lib/kernel/channel-limits"
import type { ChannelSettings, SendingChannel } from "@/lib/kernel/channels"
import { SENDING_CHANNELS } from "@/lib/kernel/channels"
import { isSame } from "@/lib/kernel/same"
import { openChannel } from "@/lib/platform/channels/open"
import type { MailTransport } from "@/lib/platform/channels/sender"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { log, reasonOf } from "@/lib/platform/log"
import { drainOutbox } from "./drain"
import { passOver, waitOutPause } from "./outage"
import { askForReports } from "./settle"

type Line = { settings: ChannelSettings; transport: MailTransport }

/** Drains a channel over as many connections as it has, unless a restore holds all sending. */
export async function drainChannel(
  channel: SendingChannel,
  { settings, transport }: Line,
  now: () => Date,
): Promise<number> {
  const limits = limitsOf(channel, settings)
  if ((await isHeldAfterRestore()) || (await waitOutPause(channel, limits, now()))) return 0
  // All have ended before an error is passed on: the next round must not begin beside them.
  const rounds = await Promise.allSettled(
    Array.from({ length: limits.connections }, () => drainOutbox(now, transport, channel, settings)),
  )
  let sent = 0
  for (const round of rounds) {
    if (round.status === "rejected") throw round.reason
    sent += round.value.sent
  }
  await askForReports(channel, transport, now())
  return sent
}

/** Returns what is called every few seconds: it sets each idle channel going, and waits for none, so that a slow one holds up no other. `equip` adds to each transport. */
export function outboxPump(equip = (transport: MailTransport): MailTransport => transport): () => Promise<void> {
  const lines = new Map<SendingChannel, Line>()
  const busy = new Set<SendingChannel>()
  const run = async (channel: SendingChannel, settings: ChannelSettings | undefined): Promise<void> => {
    if (!settings) return passOver(channel, "switched_off", clock.now())
    let line = lines.get(channel)
    if (!line || !isSame(line.settings, settings)) {
      line?.transport.close()
      line = { settings, transport: equip(openChannel(channel, settings)) }
      lines.set(channel, line)
    }
    const sent = await drainChannel(channel, line, clock.now)
    if (sent > 0) log.info("mail", { channel, sent })
  }
  return async () => {
    const open = await openChannels()
    if (open.size === 0) return
    const waiting = await db().outboxMessage.groupBy({ by: ["channel"], where: { sentAt: null, failedAt: null } })
    for (const channel of SENDING_CHANNELS) {
      if (
        busy.has(channel) ||
        !(waiting.some((group) => group.channel === channel) || (channel === "dingtalk" && open.has(channel)))
      )
        continue
      busy.add(channel)
      void run(channel, open.get(channel))
        .catch((error) => log.error("mail_round_failed", { channel, reason: reasonOf(error) }))
        .finally(() => busy.delete(channel))
    }
  }
}
