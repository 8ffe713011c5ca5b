import { enqueue } from "@/lib/core/notices/store/outbox"
import { registerWebhook } from "@/lib/core/webhooks/store/addresses"
import type { Actor } from "@/lib/kernel/actor"
import type { SendingChannel } from "@/lib/kernel/channels"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { minute } from "./sending"

// Messages without an event behind them, for tests of what channels do. Such tests share one database.

export const phoneOf = (nth: number): string => String(13800000000 + nth)
export const firstPeople = (count: number): number[] => [...Array(count).keys()]

type How = { fallback?: SendingChannel[]; urgentBy?: string; at?: number; title?: string; round?: string }

/** One message to each of these people, due at minute `at`. */
export const queue = (channel: SendingChannel, people: readonly number[], how: How = {}): Promise<number> => {
  const { at = 0, title = "云溪县第十九届人大一次会议会场调整", ...rest } = how
  const messages = people.map((nth) => ({
    ...rest,
    channel,
    kind: "test",
    dedupeKey: newId(),
    payload: {
      eventId: "e",
      name: "王伟",
      to: `deputy${nth}@example.cn`,
      phone: phoneOf(nth),
      subject: title,
      text: title,
      content: { locale: "zh-CN" as const, title, body: title },
      short: title,
      values: { name: "王伟", title },
    },
  }))
  return enqueue(db(), messages, minute(at))
}

export async function emptyChannels(): Promise<void> {
  await db().outboxMessage.deleteMany()
  await db().channel.deleteMany()
  await db().channelLookup.deleteMany()
}

/** How many messages of a channel are in each state. */
export async function tally(channel: SendingChannel): Promise<Record<string, number>> {
  const counts: Record<string, number> = {}
  for (const { sentAt, failedAt } of await db().outboxMessage.findMany({ where: { channel } })) {
    const state = sentAt ? "sent" : failedAt ? "failed" : "waiting"
    counts[state] = (counts[state] ?? 0) + 1
  }
  return counts
}

/** Why a channel shows as down; null while it works. */
export async function downFor(kind: string): Promise<string | null> {
  const row = await db().channel.findUnique({ where: { kind } })
  return row?.downSince ? row.lastError : null
}

/** A webhook at `url` with one delivery that is due at minute 0. Returns the delivery's id. */
export async function queueWebhook(admin: Actor, url: string): Promise<string> {
  const { id: webhookId } = accepted(await registerWebhook(admin, { url, name: "", kinds: [] }, minute(0)))
  const data = { id: newId(), webhookId, kind: "webhook.test", data: {}, createdAt: minute(0), nextTryAt: minute(0) }
  return (await db().webhookDelivery.create({ data })).id
}
