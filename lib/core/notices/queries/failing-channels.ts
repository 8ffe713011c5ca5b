import { subDays, subMinutes } from "date-fns"
import { causeAndWords, failureWords } from "@/lib/core/channels/rules"
import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { idsWhere } from "@/lib/core/events/queries/current"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { mayEditOffice } from "@/lib/core/office/policy"
import { SENDING_CHANNELS, type SendingChannel } from "@/lib/kernel/channels"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { maySendNotices } from "../policy"

/** A fault without a named cause, or a request to slow down, often passes by itself within so many minutes. */
const GRACE_MINUTES = 5

/** Whether a channel's fault is too new to trouble anybody with. */
export const mayStillPass = (lastError: string, downSince: Date, now: Date): boolean =>
  ["other", "too_fast"].includes(causeAndWords(lastError).cause) && downSince > subMinutes(now, GRACE_MINUTES)

/** `counts`: the waiting messages by event. */
type Failing = { kind: SendingChannel; downSince: Date; lastError: string; counts: Record<string, number> | null }

/** Channels that take no messages: for administrators, who can fix them, and for those whose notices wait. */
export const failingChannels: Waiting = async ({ actor, now, locale, events }) => {
  const mayFix = mayEditOffice(actor)
  const eventIds = idsWhere(events, ({ membership }) => maySendNotices(actor, membership))
  if (!mayFix && eventIds.length === 0) return []
  const rows = await db().$queryRaw<Failing[]>`
    SELECT kind, "downSince", "lastError", counts FROM "Channel" line, LATERAL (
      SELECT json_object_agg(event, count) AS counts FROM (
        SELECT coalesce(payload->>'eventId', '') AS event, count(*) FROM "OutboxMessage"
        WHERE channel = line.kind AND "sentAt" IS NULL AND "failedAt" IS NULL AND NOT paused GROUP BY 1) by_event) queued
    WHERE kind = ANY(${[...SENDING_CHANNELS]}) AND "downSince" IS NOT NULL
      AND (counts IS NOT NULL OR "pausedUntil" > ${subDays(now, 1)}) ORDER BY kind`
  const t = wordsFor(locale, "channels")
  return rows.flatMap(({ kind, downSince, lastError, counts }): WaitingItem[] => {
    const { cause } = causeAndWords(lastError)
    if (mayStillPass(lastError, downSince, now)) return []
    const item = (count: number) => ({
      code: "channel_failing",
      due: now,
      goesFirst: count > 0 || undefined,
      kind: t("channel"),
      sentence: t("toDo.paused", { channel: t(`kinds.${kind}`), count }),
    })
    if (mayFix) {
      const count = Object.values(counts ?? {}).reduce((sum, own) => sum + own, 0)
      const where = { href: "/admin/channels", button: t("toDo.fix"), marks: "channels" }
      return [{ ...item(count), ...where, id: kind, detail: failureWords(lastError, t) }]
    }
    // The provider's own words can name the account, so only administrators see them.
    const detail = cause === "other" ? t("toDo.ask") : t("toDo.askWithCause", { cause: t(`reasons.${cause}`) })
    return Object.entries(counts ?? {})
      .filter(([eventId]) => eventIds.includes(eventId))
      .map(([eventId, count]) => ({
        ...item(count),
        id: `${kind} ${eventId}`,
        detail,
        href: eventId === OFFICE_ID ? "/today/untold" : `/events/${eventId}/notices/deliveries`,
        button: t("toDo.look"),
        marks: "notices",
        eventId,
      }))
  })
}
