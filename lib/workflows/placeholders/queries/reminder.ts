import type { EventAccess } from "@/lib/core/events/queries/access"
import { replyDeadlineIn } from "@/lib/core/meetings/rules/note-times"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAndTime, instantOfField } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { placeFor } from "@/lib/workflows/publishing/rules/meeting-notice"
import { unitReminderText } from "../rules/reminder"
import { loadPlaces } from "./places"

/** `unitReminderText` with the time and place that were announced. Callers check that the actor may see the event's people. */
export async function loadUnitReminder(actor: Actor, access: EventAccess, now: Date): Promise<string> {
  const { id, title, zone, settings } = access.event
  const locale = officeLocale()
  const plan = (await latestPublished(db(), id))?.snapshot
  const meeting = plan?.meetings[0]
  const notice = await db().notice.findFirst({
    where: { eventId: id, answerBy: { not: null } },
    orderBy: { id: "desc" },
  })
  const due = notice?.answerBy ?? instantOfField(replyDeadlineIn(meeting?.note ?? "", access.event.startsOn), zone)
  const about = {
    deadline: due && due > now ? dayAndTime(due, zone, locale) : "",
    title,
    when: meeting?.startsAt ? dayAndTime(new Date(meeting.startsAt), zone, locale) : "",
    place: plan && meeting ? placeFor(plan, meeting, wordsFor(locale, "notices")) : "",
    contact: `${settings.contactName} ${settings.contactPhone}`.trim(),
  }
  return unitReminderText(about, await loadPlaces(actor, access, now), wordsFor(locale, "placeholders"), locale)
}
