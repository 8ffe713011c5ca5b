import type { z } from "zod"
import { writeAudit, writeAudits } from "@/lib/core/audit/store"
import { loadBranding } from "@/lib/core/branding/queries"
import { loadMailDesigner } from "@/lib/core/branding/queries/mail-designer"
import { mayEditArea } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { Actor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { ChannelKind, ChannelSettings, SendingChannel } from "@/lib/kernel/channels"
import { officeLocale, officeZone } from "@/lib/kernel/office-profile"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { storable } from "@/lib/kernel/storable"
import { shortDay, timeOf } from "@/lib/kernel/zoned"
import { readMailbox } from "@/lib/platform/channels/mailbox"
import { isCertificates } from "@/lib/platform/channels/network"
import { openChannel } from "@/lib/platform/channels/open"
import type { Mail } from "@/lib/platform/channels/sender"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { isDemo } from "@/lib/platform/demo-mailbox"
import { reasonOf } from "@/lib/platform/log"
import { messageIdFor } from "@/lib/platform/mail"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { seal } from "@/lib/platform/sealed"
import { openChannels, routedPeople, SEALED_AS, storedChannels } from "./queries"
import { faultyProxy, faultySetting, isSameWay, shownProxy } from "./rules"
import { isEmailKind, withPreset } from "./rules/mail"
import type { chooseChannelsInput, saveChannelInput, testChannelInput } from "./schema"

const WORKS = { downSince: null, lastError: "", pausedUntil: null, trialAt: null, unknownIds: [], refusedAt: null }

/** Saves a channel, encrypted, and ends its pause. A stored secret is not kept for another server, or another way to it. Refusals: not_allowed, channel_setting_wrong. */
export const saveChannel = (actor: Actor, { kind, allowPlain, ...asked }: z.output<typeof saveChannelInput>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const before = (await storedChannels(tx)).find((channel) => channel.kind === kind)?.settings
    const proxy = before && asked.proxy === shownProxy(before.proxy) ? before.proxy : asked.proxy
    const encryption = isEmailKind(kind) ? (allowPlain ? "waived" : "required") : ""
    const entered = withPreset(kind, { ...asked, proxy, encryption })
    const kept = before && isSameWay(before, entered) ? before : entered
    const settings = {
      ...entered,
      secret: asked.secret || kept.secret,
      refreshToken: asked.refreshToken || kept.refreshToken,
    }
    const field =
      (asked.authority !== "" && !isCertificates(asked.authority) && "authority") ||
      faultyProxy(proxy) ||
      (settings.on && faultySetting(kind, settings))
    if (field) return refuse({ code: "channel_setting_wrong", field })
    const data = { sealed: seal(JSON.stringify(settings), SEALED_AS), ...WORKS }
    await tx.channel.upsert({ where: { kind }, create: { ...data, kind }, update: data })
    const address = URL.canParse(settings.url) ? new URL(settings.url).host : ""
    await writeAudit(tx, actor, {
      action: "channel.update",
      subject: { kind: "channel", id: kind, title: kind },
      after: { disabled: !settings.on, address, _unlisted: true },
    })
    return accept(null)
  })

/**
 * Sends one message at once, or signs in to the mailbox. Success ends the channel's pause.
 * Refusals: not_allowed, demo_sends_nothing, channel_off, channel_failed with the reason as `failureWords` takes it.
 */
export async function testChannel(
  actor: Actor,
  { kind, to, templateOf }: z.output<typeof testChannelInput>,
): Promise<Outcome<null>> {
  if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
  if (isDemo()) return refuse({ code: "demo_sends_nothing" })
  const settings = (await openChannels()).get(kind)
  if (!settings) return refuse({ code: "channel_off" })
  await writeAudit(db(), actor, { action: "channel.send", subject: { kind: "channel", id: kind, title: kind } })
  const fault =
    kind === "mailbox"
      ? await readMailbox(settings).then(() => null, reasonOf)
      : await sendTest(kind, settings, { to, kind: templateOf }, actor.name)
  if (fault !== null) return refuse({ code: "channel_failed", reason: fault })
  await db().channel.updateMany({ where: { kind }, data: WORKS })
  return accept(null)
}

/** Why it failed; null when it was sent. */
async function sendTest(
  kind: SendingChannel,
  settings: ChannelSettings,
  input: Pick<Mail, "to" | "kind">,
  name: string,
): Promise<string | null> {
  const t = wordsFor(officeLocale(), "channels")
  const text = t("testText")
  const now = clock.now()
  const when = { date: shortDay(now, officeZone(), officeLocale()), time: timeOf(now, officeZone()) }
  const branding = await loadBranding(null)
  const content = { locale: officeLocale(), title: branding.organisation || text, body: text }
  const designed = kind === "mail" && (await loadMailDesigner(branding))(text, content)
  const transport = openChannel(kind, settings)
  const result = await transport.send({
    ...input,
    ...designed,
    isTest: true,
    text,
    subject: text,
    messageId: messageIdFor(newId(), kind === "mail" ? settings.sign : ""),
    values: { name, event: text, title: text, detail: text, place: t("testPlace"), ...when },
  })
  transport.close()
  return result.sent ? null : result.reason
}

/**
 * Notes that a channel fails and is not asked before `pausedUntil`, or with null that it works. From `trialAt` on, messages that have
 * not been refused are tried all the same. Returns since when it has failed.
 */
export async function noteChannel(
  kind: ChannelKind,
  fault: string | null,
  now: Date,
  pausedUntil: Date | null = null,
  trialAt: Date | null = null,
): Promise<Date> {
  const [row] = await db().$queryRaw<{ downSince: Date | null }[]>`
    INSERT INTO "Channel" AS old (kind, "downSince", "lastError", "pausedUntil", "trialAt")
    VALUES (${kind}, ${fault === null ? null : now}, ${storable(fault ?? "").slice(0, 500)}, ${pausedUntil}, ${trialAt})
    ON CONFLICT (kind) DO UPDATE SET "lastError" = excluded."lastError", "pausedUntil" = excluded."pausedUntil", "trialAt" = excluded."trialAt",
      "downSince" = CASE WHEN excluded."downSince" IS NOT NULL THEN least(old."downSince", excluded."downSince") END RETURNING "downSince"`
  return row?.downSince ?? now
}

/** Records by which channels people agree to be told: they themselves, or the office for them. Refuses no_such_person, and as `lockForDay`. */
export function chooseChannels(
  actor: Actor,
  { eventId, participationIds, channels }: z.output<typeof chooseChannelsInput>,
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
