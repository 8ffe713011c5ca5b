import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventIn, goesOn, idsWhere } from "@/lib/core/events/queries/current"
import { limitSettings } from "@/lib/core/events/schema/limits"
import { lastDayOfNotice } from "@/lib/core/office/rules/deadline"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayAndTime, dayOf, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { maySendNotices } from "../policy"
import { channelUpkeep } from "./channel-upkeep"
import { failingChannels } from "./failing-channels"
import { heldAfterRestore } from "./held-after-restore"

/** A notice period is listed from so many days before it runs out. */
const DAYS_AHEAD = 7

type Unannounced = { eventId: string; kind: string; limits: unknown; meetingId: string; startsAt: Date }

/** Events and meetings of which nobody was told, and whose notice period runs out. */
const noticesDue: Waiting = async ({ actor, now, locale, events }) => {
  const eventIds = idsWhere(events, (e) => goesOn(e, now) && maySendNotices(actor, e.membership))
  if (eventIds.length === 0) return []
  const rows = await db().$queryRaw<Unannounced[]>`
    SELECT e.id AS "eventId", e.kind, e.settings->'limits' AS limits, first.id AS "meetingId", first."startsAt"
    FROM "Event" e, LATERAL (SELECT id, "startsAt" FROM "Meeting"
      WHERE "eventId" = e.id AND "cancelledAt" IS NULL AND "startsAt" IS NOT NULL ORDER BY "startsAt" LIMIT 1) first
    WHERE e.id = ANY(${eventIds}) AND first."startsAt" > ${now} AND NOT EXISTS (SELECT FROM "Notice" WHERE "eventId" = e.id)
      AND (e.kind = 'meeting' OR NOT EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = e.id AND status = 'PUBLISHED')
        OR EXISTS (SELECT FROM "Participation" WHERE "eventId" = e.id AND NOT "tasksOnly"))`
  const t = wordsFor(locale, "notices")
  return rows.flatMap(({ eventId, kind, limits, meetingId, startsAt }): WaitingItem[] => {
    const { zone } = eventIn(events, eventId)
    const { noticeDays, noticeMonths } = limitSettings.parse(limits ?? {})
    const lastDay = lastDayOfNotice(dayOf(startsAt, zone), noticeDays, noticeMonths)
    if (lastDay > dayAfter(dayOf(now, zone), DAYS_AHEAD)) return []
    const lastMinute = instantOf(lastDay, "23:59", zone) ?? startsAt
    return [
      {
        code: "notice_due",
        id: eventId,
        due: new Date(Math.min(+lastMinute, +startsAt)),
        kind: t("toDo.notice"),
        sentence: t("toDo.notSent"),
        detail: t("toDo.begins", { time: dayAndTime(startsAt, zone, locale) }),
        href: kind === "meeting" ? `/meetings/${meetingId}` : `/events/${eventId}/publish`,
        button: t("toDo.open"),
        marks: "publish",
        eventId,
      },
    ]
  })
}

export const waiting: Waiting = async (input) =>
  (await Promise.all([heldAfterRestore(input), failingChannels(input), channelUpkeep(input), noticesDue(input)])).flat()
