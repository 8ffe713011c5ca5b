import { addMinutes } from "date-fns"
import { linkPathsNow } from "@/lib/accounts/store/link-rows"
import { noteChannel } from "@/lib/channels/store"
import { Prisma } from "@/lib/generated/prisma/client"
import type { SendingChannel } from "@/lib/kernel/channels"
import { CHANNEL_LIMITS } from "@/lib/kernel/channels"
import { pick } from "@/lib/kernel/pick"
import { storable } from "@/lib/kernel/storable"
import { baseUrl } from "@/lib/platform/base-url"
import type { Mail, MailTransport, SendResult } from "@/lib/platform/channels/sender"
import { NotSent } from "@/lib/platform/channels/sender"
import { db } from "@/lib/platform/db"
import { log } from "@/lib/platform/log"
import { messageIdFor } from "@/lib/platform/mail"
import { ownPageMark, withOwnPage } from "../rules/own-page"
import { nextTry } from "../rules/retry"
import type { MailPayload } from "../schema"
import { mailPayload } from "../schema"
import { giveUp, markSent } from "./settle"
import type { TakenMessage } from "./take"
import { heldUntil, LOCK_MINUTES, takeMessages } from "./take"

const MAIL_BATCH = 20
/** A slow batch is left this long before others may take its rows, longer than one message can take. */
const SPARE_MINUTES = 2
/** Minutes after which a channel that takes nothing is asked again, and after which its messages go on by their next channel. */
const SERVER_MINUTES = 1
const PATIENCE = 10

export type Drained = { sent: number; retried: number; failed: number }

/** Leaves these messages to a later round. They have used none of the quota. */
async function putBack(rows: readonly TakenMessage[], nextTryAt: Date): Promise<void> {
  await db().outboxMessage.updateMany({
    where: { id: { in: rows.map(({ id }) => id) }, sentAt: null },
    data: { lockedUntil: null, takenAt: null, nextTryAt },
  })
}

/** Sends the waiting messages of a channel that cannot be used by their next one: the urgent ones, or all. */
export const passOver = (channel: SendingChannel, reason: string, all: boolean, now: Date): Promise<void> =>
  giveUp(
    Prisma.sql`channel = ${channel} AND "sentAt" IS NULL AND fallback <> '{}' AND coalesce("lockedUntil" < ${now}, true)
    AND (coalesce("lastError" = ${reason}, false) OR "nextTryAt" <= ${now}) AND (${all} OR "urgentBy" IS NOT NULL)`,
    reason,
    now,
  )

/**
 * Sends all due messages of a channel that its quota allows. Two processes never take the same row. A message whose fate is unknown
 * is repeated only where the other side recognises a repeat (CHANNEL_LIMITS). Temporary failures are retried (rules/retry.ts); what
 * fails goes on by the person's next channel. A channel that takes nothing ends the round, and costs no message one of its attempts.
 * `clock` is read anew for every message, because a round can take long. `perMinute`: the office's own limit, 0 for none.
 */
export async function drainOutbox(
  clock: () => Date,
  transport: MailTransport,
  channel: SendingChannel = "mail",
  perMinute = 0,
): Promise<Drained> {
  const drained: Drained = { sent: 0, retried: 0, failed: 0 }
  // Others are taken one by one, so that a crash leaves at most one in doubt.
  const most = channel === "mail" ? MAIL_BATCH : 1
  for (;;) {
    const taken = clock()
    const batch = await takeMessages(
      channel,
      most,
      Math.min(perMinute || Infinity, CHANNEL_LIMITS[channel].perMinute),
      taken,
    )
    const payloads = batch.map(({ payload }) => mailPayload.safeParse(payload).data)
    const paths = await linkPathsNow(payloads.flatMap((payload) => payload?.pageOf ?? []))
    for (const [index, row] of batch.entries()) {
      if (clock() >= addMinutes(taken, LOCK_MINUTES - SPARE_MINUTES)) {
        await putBack(batch.slice(index), clock())
        break
      }
      const payload = payloads[index]
      const later = payload && (await heldUntil(channel, row, payload, clock()))
      if (later) {
        await putBack([row], later)
        continue
      }
      const mail = payload && mailOf(channel, row.id, payload, paths.get(payload.pageOf ?? ""))
      const inDoubt =
        row.unsureAt && clock().getTime() - row.unsureAt.getTime() >= CHANNEL_LIMITS[channel].knowsRepeats * 60_000
      const result =
        mail && !inDoubt
          ? await transport.send(mail)
          : new NotSent("never", inDoubt ? "unsure" : "field_missing").result
      if (!result.sent && result.fault === "server") {
        await channelDown(channel, batch.slice(index), result.reason, clock())
        return { ...drained, retried: drained.retried + batch.length - index }
      }
      drained[await settle(row, result, clock())] += 1
      if (result.sent && drained.sent === 1) await noteChannel(channel, null, clock())
      if (!result.sent && result.fault === "unsure") {
        await channelDown(channel, [], result.reason, clock())
        return drained
      }
    }
    if (batch.length < most) return drained
  }
}

async function channelDown(
  channel: SendingChannel,
  left: readonly TakenMessage[],
  fault: string,
  now: Date,
): Promise<void> {
  const reason = storable(fault).slice(0, 500)
  log.error("mail_server", { channel, reason })
  await db().outboxMessage.updateMany({ where: { id: left[0]?.id ?? "" }, data: { lastError: reason } })
  await putBack(left, addMinutes(now, SERVER_MINUTES))
  await passOver(channel, reason, addMinutes(await noteChannel(channel, reason, now), PATIENCE) <= now, now)
}

/** The message as it leaves, with the address of the recipient's page, which is in no table. Null when it has no words for this channel. */
function mailOf(channel: SendingChannel, id: string, payload: MailPayload, path: string | undefined): Mail | null {
  const { to, phone, pageOf = "", text, short } = payload
  const page = path && baseUrl() + path
  const shared = { ...pick(payload, ["subject", "values", "calendar"]), page, messageId: messageIdFor(id) }
  if (channel === "mail") return { ...shared, to, text: withOwnPage(text, pageOf, page ?? null) }
  return short ? { ...shared, to: phone || to, text: short.replaceAll(ownPageMark(pageOf), page ?? "").trim() } : null
}

async function settle(row: TakenMessage, result: SendResult, now: Date): Promise<keyof Drained> {
  if (result.sent) {
    await markSent(row, result.providerId ?? null, now)
    return "sent"
  }
  const attempts = row.attempts + 1
  // With another channel at hand nobody waits for hours.
  const hopeless = (result.fault === "message" && result.permanent) || (row.fallback.length > 0 && attempts > 2)
  const next = hopeless ? null : nextTry(attempts, now)
  const again = next && { nextTryAt: next, lockedUntil: null, lastError: storable(result.reason).slice(0, 500) }
  await db().outboxMessage.updateMany({
    where: { id: row.id, sentAt: null },
    data: { ...again, attempts, unsureAt: row.unsureAt ?? (result.fault === "unsure" ? now : null) },
  })
  if (!next) await giveUp(Prisma.sql`id = ${row.id} AND "sentAt" IS NULL`, result.reason, now)
  return next ? "retried" : "failed"
}
