import type { CurrentEvent, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { listed } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { headingOf, leaveIdOf } from "../rules/record"
import { recordFormat } from "../schema/record"
import { listAbsentSpeakers } from "./absent-speakers"
import { loadUnarranged } from "./unpublished"

/** The late changes of an event that nobody has reviewed yet. An absent person who still has a seat or a session is listed for that. */
export async function changesToReview(event: CurrentEvent, input: WaitingInput): Promise<WaitingItem[]> {
  const { actor, now, locale } = input
  const eventId = event.id
  const t = wordsFor(locale, "lateChange")
  const speakers = await listAbsentSpeakers(event, input)
  const items = [...speakers]
  const changes = await loadUnarranged(db(), eventId)
  const access = changes.length > 0 ? await eventFor(actor, eventId) : null
  if (!access) return items
  for (const { id, record } of changes) {
    const { subject, meetings } = record
    if (leaveIdOf(record) && speakers.some((item) => item.id === subject.id)) continue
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

/** Chairs and speakers who are back, while no version that says so has been submitted. An item has the id of its person. */
export async function returnsToPublish(
  { id: eventId, due }: CurrentEvent,
  { locale }: WaitingInput,
): Promise<WaitingItem[]> {
  const rows = await db().$queryRaw<{ id: string; record: unknown }[]>`
    SELECT id, record FROM "LateChange" change WHERE "eventId" = ${eventId} AND record->>'what' = 'return' AND NOT EXISTS (
      SELECT FROM "PlanVersion" WHERE "eventId" = ${eventId} AND status IN ('PROPOSED', 'CHECKED', 'PUBLISHED') AND change.id = ANY("lateChangeIds"))
    ORDER BY at, id`
  const t = wordsFor(locale, "lateChange")
  return rows.map(({ id, record }) => {
    const { subject, meetings } = recordFormat.open(record)
    return {
      code: "change_to_review",
      id: subject.id,
      due,
      goesFirst: true,
      kind: t("title"),
      sentence: t("backOnStage.sentence", {
        name: subject.name,
        sessions: listed(
          meetings.map(({ title }) => title),
          locale,
        ),
      }),
      detail: t("backOnStage.detail"),
      href: `/events/${eventId}/publish?only=${id}`,
      button: t("toReview.button"),
      marks: "publish",
      eventId,
    }
  })
}
