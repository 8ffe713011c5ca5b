import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { mayPlanLogistics } from "@/lib/logistics/buses/policy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { ORDER_AHEAD } from "../rules/orders"
import { sittingTitle } from "../rules/words"

/** A sitting waits for its order from so many minutes ahead. */
const SHOWN_AHEAD = 24 * 60

type Row = { id: string; eventId: string; name: string; startsAt: Date; job: "order" | "amended" | "served" }

/** Sittings of the next day that the kitchen has not been told of, amended orders, and ordered meals whose number served is missing. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const own = [...events.values()].filter(({ membership }) => mayPlanLogistics(actor, membership)).map(({ id }) => id)
  if (own.length === 0) return []
  const rows = await db().$queryRaw<Row[]>`
    SELECT s.id, s."eventId", s.name, timed."startsAt",
      CASE WHEN timed."endsAt" <= ${now} THEN 'served' WHEN s.amended THEN 'amended' ELSE 'order' END AS job
    FROM "Sitting" s LEFT JOIN "Meeting" m ON m.id = s."meetingId",
      LATERAL (SELECT coalesce(m."startsAt", s."startsAt") AS "startsAt", coalesce(m."endsAt", s."endsAt") AS "endsAt") timed
    WHERE s."eventId" = ANY(${own}) AND m."cancelledAt" IS NULL AND CASE WHEN s."kitchenOrder" IS NULL
      THEN timed."startsAt" BETWEEN ${now} AND ${fromMinutes(toMinutes(now) + SHOWN_AHEAD)}
      ELSE (s.amended AND timed."startsAt" > ${now}) OR (timed."endsAt" <= ${now} AND s.served IS NULL) END
      AND NOT EXISTS (SELECT FROM "Visit" WHERE "eventId" = s."eventId" AND "cancelledAt" IS NOT NULL)
    ORDER BY timed."startsAt", s.id`
  const t = wordsFor(locale, "meals")
  return rows.map(({ id, eventId, name, startsAt, job }): WaitingItem => {
    const { zone = "", shortTitle = "" } = events.get(eventId) ?? {}
    const from = toMinutes(startsAt)
    return {
      code: `meal_${job}`,
      id,
      due: job === "served" ? null : fromMinutes(Math.max(from - ORDER_AHEAD, toMinutes(now))),
      kind: t("title"),
      sentence: t(`toDo.${job}`, { sitting: sittingTitle({ name, from }, zone, locale) }),
      detail: shortTitle,
      href: `/events/${eventId}/meals?sitting=${id}#sitting`,
      button: t(job === "served" ? "toDo.enter" : "toDo.open"),
      marks: "meals",
      eventId,
    }
  })
}
