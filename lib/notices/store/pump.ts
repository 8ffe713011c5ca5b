import { openChannels } from "@/lib/channels/queries"
import type { ChannelSettings, SendingChannel } from "@/lib/kernel/channels"
import { SENDING_CHANNELS } from "@/lib/kernel/channels"
import { isSame } from "@/lib/kernel/same"
import { openChannel } from "@/lib/platform/channels/open"
import type { MailTransport } from "@/lib/platform/channels/sender"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { log, reasonOf } from "@/lib/platform/log"
import { MAIL_CONNECTIONS } from "@/lib/platform/mail"
import { drainOutbox, passOver } from "./drain"
import { askForReports } from "./settle"

type Line = { settings: ChannelSettings; transport: MailTransport }

/** Drains a channel over as many connections as it has. */
export async function drainChannel(
  channel: SendingChannel,
  { settings, transport }: Line,
  now: () => Date,
): Promise<number> {
  const rounds = await Promise.all(
    Array.from({ length: channel === "mail" ? MAIL_CONNECTIONS : 1 }, () =>
      drainOutbox(now, transport, channel, settings.perMinute),
    ),
  )
  await askForReports(channel, transport, now())
  return rounds.reduce((sum, { sent }) => sum + sent, 0)
}

/** Returns what is called every few seconds: it sets each idle channel going, and waits for none, so that a slow one holds up no other. */
export function outboxPump(): () => Promise<void> {
  const lines = new Map<SendingChannel, Line>()
  const busy = new Set<SendingChannel>()
  const run = async (channel: SendingChannel, settings: ChannelSettings | undefined): Promise<void> => {
    if (!settings) return passOver(channel, "switched_off", true, clock.now())
    let line = lines.get(channel)
    if (!line || !isSame(line.settings, settings)) {
      line?.transport.close()
      line = { settings, transport: openChannel(channel, settings) }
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
