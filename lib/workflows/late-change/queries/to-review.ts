import type { CurrentEvent, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { headingOf, leaveIdOf } from "../rules/record"
import { loadUnarranged } from "./unpublished"

/** The late changes of an event that nobody has reviewed yet. An absent person who still has a seat is listed for that. */
export async function changesToReview(
  event: CurrentEvent,
  { actor, now, locale }: WaitingInput,
): Promise<WaitingItem[]> {
  const eventId = event.id
  const t = wordsFor(locale, "lateChange")
  const items: WaitingItem[] = []
  const changes = await loadUnarranged(db(), eventId)
  const access = changes.length > 0 ? await eventFor(actor, eventId) : null
  if (!access) return items
  for (const { id, record } of changes) {
    const { subject, meetings } = record
    const coming = { id: { in: meetings.map(({ meetingId }) => meetingId) }, startsAt: { gt: now } }
    const where = { participationId: subject.id, plan: { meeting: coming } }
    if (leaveIdOf(record) && (await db().seatAssignment.count({ where })) > 0) continue
    const what = t(`whats.${headingOf(record)}`, { assembly: assemblyOf(access.event) })
    items.push({
      code: "change_to_review",
      id,
      due: event.due,
      goesFirst: true,
      kind: t("title"),
      sentence: t("record.title", { name: subject.name, what }),
      detail: t("toReview.detail"),
      href: `/events/${eventId}/publish?only=${id}`,
      button: t("toReview.button"),
      marks: "publish",
      eventId,
    })
  }
  return items
}
