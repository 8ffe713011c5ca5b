import { addMinutes } from "date-fns"
import { hidePasswordLinks } from "@/lib/core/accounts/rules/password-links"
import { Prisma } from "@/lib/generated/prisma/client"
import type { DeliveryReport, SendingChannel } from "@/lib/kernel/channels"
import { DAY } from "@/lib/kernel/day-minutes"
import { storable } from "@/lib/kernel/storable"
import type { Bounce } from "@/lib/platform/channels/bounce"
import type { MailTransport } from "@/lib/platform/channels/sender"
import { db, PREPARED } from "@/lib/platform/db"
import { copyOfKey } from "../rules/mail-key"
import { LIST_FAILED } from "./by-hand"

/** SQL condition: the message with this `payload` has replaced that of a copy of a notice. */
const IS_REPLACED_COPY = Prisma.sql`"participationId" = payload->>'pageOf' AND payload->'derived'->'noticeIds' @> to_jsonb("noticeId")`

/**
 * Gives up the messages that `which` selects. Each that has another channel goes on there as a new message, in the same statement.
 * The others go on the list 待通知. A notice that only such a message carried counts as not sent again.
 */
export async function giveUp(which: Prisma.Sql, reason: string, now: Date): Promise<void> {
  await db().$executeRaw`
    WITH failed AS (
      UPDATE "OutboxMessage" SET "failedAt" = ${now}, "sentAt" = NULL, "lockedUntil" = NULL, "lastError" = ${storable(reason).slice(0, 500)}
      WHERE "failedAt" IS NULL AND ${which} RETURNING *
    ), unsent AS (
      UPDATE "NoticeRecipient" SET "mailedAt" = NULL FROM failed
      WHERE failed.kind = 'notice' AND "noticeId" = split_part("dedupeKey", ':', 2) AND "participationId" = split_part("dedupeKey", ':', 3)
    ), replaced AS (
      UPDATE "NoticeRecipient" SET "mailedAt" = NULL FROM failed WHERE ${IS_REPLACED_COPY}
    ), doubtful AS (
      UPDATE "HeardFact" fact SET "copiedFor" = '{unsure}' FROM failed
      WHERE "unsureAt" IS NOT NULL AND "participationId" = payload->>'pageOf' AND fact.round = failed.round AND "copiedFor" = '{}'
    ), listed AS (${LIST_FAILED})
    INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload, channel, fallback, round, "urgentBy", "isBulk", paused, "nextTryAt", "createdAt")
    SELECT id || '-' || fallback[1], kind, "dedupeKey" || ':' || fallback[1], payload, fallback[1], fallback[2:], round, "urgentBy", "isBulk", paused, ${now}, ${now}
    FROM failed WHERE fallback <> '{}' ON CONFLICT DO NOTHING`
}

/**
 * Notes that the other side has accepted a message, also with the notice that it carries. Its channel works, unless it has just been
 * paused, or has refused another message since this one left at `leftAt`.
 */
export async function markSent(
  channel: SendingChannel,
  { id, dedupeKey }: { id: string; dedupeKey: string },
  providerId: string | null,
  leftAt: Date,
  now: Date,
): Promise<void> {
  const { noticeId = "", participationId = "" } = copyOfKey(dedupeKey) ?? {}
  await db().$executeRaw`
    ${PREPARED} WITH derived AS (
      SELECT round, payload FROM "OutboxMessage" WHERE id = ${id} AND payload->'derived' IS NOT NULL
    ), replaced AS (
      UPDATE "NoticeRecipient" SET "mailedAt" = ${now} FROM derived WHERE ${IS_REPLACED_COPY} AND "mailedAt" IS NULL
    ), joined AS (
      UPDATE "HandMessage" m SET "toldAt" = ${now}, how = 'sent' FROM derived
      WHERE "participationId" = payload->>'pageOf' AND m.round = derived.round AND key <> ${dedupeKey} AND "toldAt" IS NULL
    ), copy AS (
      UPDATE "NoticeRecipient" SET "mailedAt" = ${now} WHERE "noticeId" = ${noticeId} AND "participationId" = ${participationId} AND "mailedAt" IS NULL
    ), listed AS (
      UPDATE "HandMessage" SET "toldAt" = ${now}, how = 'sent' WHERE key = ${dedupeKey} AND "toldAt" IS NULL
    ), works AS (
      UPDATE "Channel" SET "downSince" = NULL, "lastError" = '', "pausedUntil" = NULL, "trialAt" = NULL, "unknownIds" = '{}', "refusedAt" = NULL
      WHERE kind = ${channel} AND ("downSince" IS NOT NULL OR "unknownIds" <> '{}')
        AND ("refusedAt" IS NULL OR "refusedAt" <= ${leftAt} OR "refusedAt" > ${addMinutes(now, 1)})
        AND ("trialAt" IS NOT NULL OR "pausedUntil" IS NULL OR "pausedUntil" <= ${now} OR "pausedUntil" > ${addMinutes(now, DAY)}))
    UPDATE "OutboxMessage" SET attempts = attempts + 1, "sentAt" = ${now}, "nextTryAt" = ${now}, "failedAt" = NULL, "lockedUntil" = NULL, "lastError" = NULL,
      "providerId" = ${providerId} WHERE id = ${id} AND "sentAt" IS NULL`
}

/** Takes what a channel says of a message that it had accepted. A repeated report changes nothing. False when the message is not known. */
export async function takeReport(
  channel: SendingChannel,
  { providerId, state, reason }: DeliveryReport,
  now: Date,
): Promise<boolean> {
  const row = await db().outboxMessage.findFirst({
    where: { channel, providerId: storable(providerId) },
    omit: { payload: true },
  })
  if (!row) return false
  if (state === "failed")
    await giveUp(Prisma.sql`id = ${row.id} AND "deliveredAt" IS NULL`, hidePasswordLinks(reason ?? ""), now)
  else
    await db().outboxMessage.update({
      where: { id: row.id },
      data: { deliveredAt: row.deliveredAt ?? now, readAt: row.readAt ?? (state === "read" ? now : null) },
    })
  return true
}

/** A bounce that names no id of ours is looked for among the mails of so many days. */
const BOUNCE_DAYS = 5

/**
 * Takes a mail server's report. Its mail is found by an id that it quotes; else it is the only recent one to that address, with that
 * subject if one is quoted. False when that leaves none or several.
 */
export async function takeBounce({ ids, recipients, subject, state, reason }: Bounce, now: Date): Promise<boolean> {
  const byId = await db().outboxMessage.findFirst({
    where: { channel: "mail", providerId: { in: ids.map(storable) } },
    select: { providerId: true },
  })
  const found = byId
    ? [byId]
    : await db().$queryRaw<{ providerId: string }[]>`
      SELECT "providerId" FROM "OutboxMessage" WHERE channel = 'mail' AND "providerId" IS NOT NULL AND "takenAt" > ${addMinutes(now, -BOUNCE_DAYS * DAY)}
        AND lower(payload->>'to') = ANY(${recipients.map(storable)})
        AND (${subject === "" && ids.length === 0} OR replace(payload->>'subject', ' ', '') = ${storable(subject).replace(/[ \t]/g, "")}) LIMIT 2`
  const providerId = found.length === 1 && found[0]?.providerId
  if (!providerId) return false
  return state === "delayed" || takeReport("mail", { providerId, state, reason }, now)
}

/** Asks a vendor who reports nothing by itself, while the outcome is open: after a minute, an hour and half a day. Each question costs a call. */
export async function askForReports(channel: SendingChannel, { ask }: MailTransport, now: Date): Promise<void> {
  if (!ask) return
  for (const { id, providerId, sentAt } of await db().outboxMessage.updateManyAndReturn({
    where: {
      channel,
      deliveredAt: null,
      sentAt: { gt: addMinutes(now, -DAY) },
      nextTryAt: { lte: addMinutes(now, -1) },
    },
    data: { nextTryAt: addMinutes(now, DAY / 2) },
    select: { id: true, providerId: true, sentAt: true },
    limit: 20,
  })) {
    const report = providerId && (await ask(providerId))
    if (report) await takeReport(channel, report, now)
    else if (sentAt && sentAt > addMinutes(now, -60))
      await db().outboxMessage.updateMany({ where: { id }, data: { nextTryAt: addMinutes(now, 60) } })
  }
}
