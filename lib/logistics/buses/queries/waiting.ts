import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanLogistics } from "../policy"

type Row = { eventId: string; job: "send" | "lead"; count: number; due: Date | null }

/** Arrivals that the dispatcher does not have, and buses with runs to come that nobody leads. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const own = [...events.values()].filter(({ membership }) => mayPlanLogistics(actor, membership)).map(({ id }) => id)
  if (own.length === 0) return []
  const rows = await db().$queryRaw<Row[]>`
    SELECT place."eventId", 'send' AS job, count(*)::int AS count, min(a."dueAt") AS due
    FROM "Arrival" a JOIN "Participation" place ON place.id = a."participationId"
    WHERE place."eventId" = ANY(${own}) AND a.fetched AND a."pickUpKey" = '' AND a."dueAt" + a."lateMinutes" * interval '1 minute' > ${now}
      AND NOT EXISTS (SELECT FROM "Presence" WHERE "participationId" = place.id AND decision = 'APPROVED'
        AND "endedAt" IS NULL AND "meetingId" IS NULL AND "noticeId" IS NULL AND "from" IS NULL)
    GROUP BY place."eventId"
    UNION ALL
    SELECT bus."eventId", 'lead', count(DISTINCT bus.id)::int, min(m."startsAt")
    FROM "Bus" bus JOIN "BusRun" run ON run."busId" = bus.id JOIN "Meeting" m ON m.id = run."meetingId"
    WHERE bus."eventId" = ANY(${own}) AND bus."leaderId" IS NULL AND m."startsAt" > ${now} AND m."cancelledAt" IS NULL
    GROUP BY bus."eventId"`
  const t = wordsFor(locale, "buses")
  return rows.map(
    ({ eventId, job, count, due }): WaitingItem => ({
      code: `buses_to_${job}`,
      id: eventId,
      due,
      kind: t("title"),
      sentence: t(`toDo.${job}`, { count }),
      detail: events.get(eventId)?.shortTitle ?? "",
      href: `/events/${eventId}/buses${job === "send" ? "/arrivals" : ""}`,
      button: t("toDo.open"),
      marks: "buses",
      eventId,
    }),
  )
}
