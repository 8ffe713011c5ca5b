import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { replyDeadlineIn } from "@/lib/core/meetings/rules/note-times"
import { loadOwing, loadUnsentIds } from "@/lib/core/notices/queries/owing"
import { receiptLines } from "@/lib/core/notices/queries/receipts"
import { type NamedRecipient, recipientNames } from "@/lib/core/notices/rules/names"
import type { ReminderPreview } from "@/lib/core/notices/rules/reminder"
import type { Standing } from "@/lib/core/presence/rules/answer"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, instantOfField } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { placeFor } from "@/lib/workflows/publishing/rules/meeting-notice"

type Asked = {
  readonly noticeId: string | null
  readonly title: string | null
  readonly receipts: readonly (NamedRecipient & { readonly standing: Standing })[]
}

/**
 * Who owes a reply to the notice that is `asked` about, or else to the plan: leaders first, and with the time and place that were
 * announced for a small meeting. Callers check that the actor may see the event's people.
 */
export async function loadReminderPreview(
  event: EventHead,
  now: Date,
  locale: Locale,
  asked?: Asked,
): Promise<ReminderPreview> {
  const { id: eventId, zone, settings } = event
  const receipts: Asked["receipts"] = asked?.receipts ?? (await receiptLines(db(), eventId, null))
  const ranked = await db().participation.findMany({
    where: { eventId, rank: { not: null } },
    select: { id: true, rank: true },
  })
  const ranks = new Map(ranked.map(({ id, rank }) => [id, rank]))
  const nameOf = recipientNames(receipts)
  const owing = (await loadOwing(eventId, asked?.noticeId ?? null, receipts))
    .map((row) => ({ id: row.participationId, name: row.owedNames ? row.name : nameOf(row), owedNames: row.owedNames }))
    .sort((a, b) => (ranks.get(a.id) ?? Number.MAX_SAFE_INTEGER) - (ranks.get(b.id) ?? Number.MAX_SAFE_INTEGER))
  const plan = isSmallMeeting(event) ? (await latestPublished(db(), eventId))?.snapshot : undefined
  const meeting = plan?.meetings[0]
  const notice = await db().notice.findFirst({ where: { eventId, answerBy: { not: null } }, orderBy: { id: "desc" } })
  const due = notice?.answerBy ?? instantOfField(replyDeadlineIn(meeting?.note ?? "", event.startsOn), zone)
  return {
    owing,
    unsentIds: await loadUnsentIds(eventId),
    event: isSmallMeeting(event) ? event.title : event.shortTitle,
    title: asked?.title ?? null,
    deadline: due && due > now ? dayAndTime(due, zone, locale) : "",
    when: meeting?.startsAt ? dayAndTime(new Date(meeting.startsAt), zone, locale) : "",
    place: plan && meeting ? placeFor(plan, meeting, wordsFor(locale, "notices")) : "",
    contact: `${settings.contactName} ${settings.contactPhone}`.trim(),
  }
}
