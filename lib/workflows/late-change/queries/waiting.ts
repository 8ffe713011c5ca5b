import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventIn, idsWhere } from "@/lib/core/events/queries/current"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** Absences that a late change has carried out, of people who have no approved leave any more. Its undo gives their seats and roles back. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const eventIds = idsWhere(
    events,
    (event) => event.endsOn >= dayOf(now, event.zone) && mayRunEvent(actor, event.membership),
  )
  if (eventIds.length === 0) return []
  const changes = await db().$queryRaw<{ id: string; eventId: string; name: string }[]>`
    SELECT change.id, change."eventId", change."subjectName" AS name
    FROM "LateChange" change
      JOIN "Presence" absence ON absence.id = COALESCE(change.record->>'presenceId', change.record->>'standingLeaveId')
    WHERE change."eventId" = ANY(${eventIds}) AND change."undoneAt" IS NULL AND NOT EXISTS (
      SELECT FROM "Presence" WHERE "participationId" = absence."participationId" AND "endedAt" IS NULL AND decision = 'APPROVED')
    ORDER BY change.at, change.id`
  const t = wordsFor(locale, "lateChange.comesAfterAll")
  return changes.map(
    ({ id, eventId, name }): WaitingItem => ({
      code: "comes_after_all",
      id,
      due: eventIn(events, eventId).due,
      kind: t("kind"),
      sentence: t("sentence", { name }),
      detail: t("detail"),
      href: `/events/${eventId}/change/${id}`,
      button: t("open"),
      marks: "change",
      eventId,
    }),
  )
}
