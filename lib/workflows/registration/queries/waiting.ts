import type { Waiting } from "@/lib/core/contracts/waiting"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** Registrations that await approval, one item for each event. */
export const waiting: Waiting = async ({ actor, events, locale }) => {
  const eventIds = idsWhere(events, ({ membership }) => mayEditArea(actor, membership, "people"))
  if (eventIds.length === 0) return []
  const counts = await db().$queryRaw<{ eventId: string; count: number }[]>`
    SELECT "eventId", count(*)::int FROM "Registration" WHERE state = 'PENDING' AND "eventId" = ANY(${eventIds}) GROUP BY 1 ORDER BY 1`
  const t = wordsFor(locale, "registration")
  return counts.map(({ eventId, count }) => ({
    code: "registrations_to_decide",
    id: eventId,
    due: eventIn(events, eventId).due,
    kind: t("toDo.kind"),
    sentence: t("toDo.sentence", { count }),
    detail: "",
    href: `/events/${eventId}/people/form`,
    button: t("toDo.open"),
    marks: "people",
    eventId,
  }))
}
