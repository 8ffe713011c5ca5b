import type { z } from "zod"
import { writeAudit, writeAudits } from "@/lib/audit/store"
import { mayEditArea } from "@/lib/events/policy"
import { inEventAs } from "@/lib/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { ChannelKind } from "@/lib/kernel/channels"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { storable } from "@/lib/kernel/storable"
import { mayEditOffice } from "@/lib/office/policy"
import { readMailbox } from "@/lib/platform/channels/mailbox"
import { openChannel } from "@/lib/platform/channels/open"
import { db, inTransaction } from "@/lib/platform/db"
import { reasonOf } from "@/lib/platform/log"
import { messageIdFor } from "@/lib/platform/mail"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { seal } from "@/lib/platform/sealed"
import { openChannels, routedPeople, SEALED_AS, storedChannels } from "./queries"
import { faultySetting } from "./rules"
import type { chooseChannelsAsk, saveChannelAsk, testChannelAsk } from "./schema"
/** Saves a channel, encrypted. A stored secret is not kept for another server. Refusals: not_allowed, channel_setting_wrong. */
export const saveChannel = (actor: Actor, { kind, ...asked }: z.output<typeof saveChannelAsk>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const before = (await storedChannels(tx)).find((channel) => channel.kind === kind)?.settings
    const settings = { ...asked, secret: asked.secret || (before?.url === asked.url ? before.secret : "") }
    const field = settings.on && faultySetting(kind, settings)
    if (field) return refuse({ code: "channel_setting_wrong", field })
    const data = { sealed: seal(JSON.stringify(settings), SEALED_AS), downSince: null, lastError: "" }
    await tx.channel.upsert({ where: { kind }, create: { ...data, kind }, update: data })
    const address = URL.canParse(settings.url) ? new URL(settings.url).host : ""
    await writeAudit(tx, actor, {
      action: "channel.update",
      subject: { kind: "channel", id: kind, title: kind },
      after: { disabled: !settings.on, address },
    })
    return accept(null)
  })

/** Sends one message at once, or signs in to the mailbox. Refusals: not_allowed, channel_off, channel_failed with what the other side said. */
export async function testChannel(actor: Actor, { kind, to }: z.output<typeof testChannelAsk>): Promise<Outcome<null>> {
  if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
  const settings = (await openChannels()).get(kind)
  if (!settings) return refuse({ code: "channel_off" })
  await writeAudit(db(), actor, { action: "channel.send", subject: { kind: "channel", id: kind, title: kind } })
  if (kind === "mailbox")
    return readMailbox(settings).then(
      () => accept(null),
      (error) => refuse({ code: "channel_failed", reason: reasonOf(error) }),
    )
  const text = wordsFor(DEFAULT_LOCALE, "channels")("testText")
  const transport = openChannel(kind, settings)
  const result = await transport.send({
    to,
    text,
    subject: text,
    messageId: messageIdFor(newId()),
    values: { name: actor.name, event: text, title: text, detail: text },
  })
  transport.close()
  return result.sent ? accept(null) : refuse({ code: "channel_failed", reason: result.reason })
}

/** Notes that a channel fails, or with null that it works. Returns since when it has failed. */
export async function noteChannel(kind: ChannelKind, fault: string | null, now: Date): Promise<Date> {
  const [row] = await db().$queryRaw<{ downSince: Date | null }[]>`
    INSERT INTO "Channel" AS old (kind, "downSince", "lastError") VALUES (${kind}, ${fault === null ? null : now}, ${storable(fault ?? "").slice(0, 300)})
    ON CONFLICT (kind) DO UPDATE SET "lastError" = excluded."lastError",
      "downSince" = CASE WHEN excluded."downSince" IS NOT NULL THEN least(old."downSince", excluded."downSince") END RETURNING "downSince"`
  return row?.downSince ?? now
}

/** Records by which channels people agree to be told: they themselves, or the office for them. Refuses no_such_person, and as `lockForDay`. */
export function chooseChannels(
  actor: Actor,
  { eventId, participationIds, channels }: z.output<typeof chooseChannelsAsk>,
) {
  const ids = actor.kind === "delegate" ? [actor.participationId] : [...new Set(participationIds)]
  return inEventAs(
    actor.kind === "delegate" ? THE_PROGRAM : actor,
    eventId,
    (user, membership) => mayEditArea(user, membership, "notices"),
    async (tx) => {
      const { people } = await routedPeople(tx, eventId, ids)
      if (people.length < ids.length) return refuse({ code: "no_such_person" })
      await tx.channelChoice.deleteMany({ where: { participationId: { in: ids } } })
      await tx.channelChoice.createMany({ data: ids.map((participationId) => ({ participationId, channels })) })
      await writeAudits(
        tx,
        actor,
        people.map(({ id, name, route }) => ({
          eventId,
          action: "channel.choose",
          subject: { kind: "participation", id, title: name },
          before: { channels: route },
          after: { channels },
        })),
      )
      return accept(null)
    },
  )
}
