import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { maySendNotices } from "@/lib/core/notices/policy"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed, phrases } from "@/lib/kernel/listed"
import { dayAndTime, dayOf, shortIsoDay } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { UnusedReason } from "../schema"
import { dismissReplies } from "./unused-replies"

type Row = Record<
  "id" | "eventId" | "kind" | "meetingId" | "name" | "title" | "email" | "state" | "comment" | "recurrenceId",
  string
> & {
  reason: UnusedReason
  isForSeries: boolean
  startsAt: Date | null
}

/** Calendar answers that were not recorded. Each no, and each answer with a note, stands alone. Others that are alike stand together. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const eventIds = idsWhere(events, ({ membership }) => maySendNotices(actor, membership))
  if (eventIds.length === 0) return []
  const rows = await db().$queryRaw<Row[]>`
    SELECT r.*, e.kind, p.name, coalesce(m.title, e."shortTitle") AS title, m."startsAt"
    FROM "UnusedReply" r JOIN "Event" e ON e.id = r."eventId" JOIN "Participation" place ON place.id = r."participationId"
    JOIN "Person" p ON p.id = place."personId" LEFT JOIN "Meeting" m ON m.id = r."meetingId"
    WHERE r."eventId" = ANY(${eventIds}) ORDER BY r."receivedAt", r.id`
  const t = wordsFor(locale, "notices")
  const keyOf = (row: Row): string =>
    row.state === "DECLINED" || row.comment !== "" || row.reason === "other_address"
      ? row.id
      : [row.meetingId, row.state, row.reason, row.isForSeries, row.recurrenceId].join()
  return [...groupedBy(rows, keyOf).values()].map((alike): WaitingItem => {
    const { eventId, kind, meetingId, title, startsAt, state, reason, email, comment, isForSeries, recurrenceId } =
      alike[0] as Row
    const { zone } = eventIn(events, eventId)
    const ids = alike.map(({ id }) => id)
    const names = listed([...new Set(alike.map(({ name }) => name))], locale)
    const day = recurrenceId.endsWith("Z") ? dayOf(new Date(recurrenceId), zone) : recurrenceId.slice(0, 10)
    const ofSeries = day ? shortIsoDay(day, locale) : t("unusedReply.allDates")
    const when = isForSeries ? ofSeries : startsAt && dayAndTime(startsAt, zone, locale)
    return {
      code: "calendar_reply_unused",
      id: `${ids.at(-1)} ${ids.length}`,
      due: state === "DECLINED" ? now : null,
      kind: t("unusedReply.kind"),
      sentence: t("unusedReply.sentence", { names, state, about: phrases([title, when], locale) }),
      detail: [t(`unusedReply.reasons.${reason}`, { email }), comment].filter(Boolean).join(" · "),
      href: kind === "meeting" ? `/meetings/${meetingId}` : `/events/${eventId}/notices`,
      button: t("unusedReply.dismiss"),
      marks: "notices",
      eventId,
      press: { done: t("unusedReply.dismissed"), settle: () => dismissReplies(actor, eventId, ids) },
    }
  })
}
