import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayRunEvent } from "@/lib/core/events/policy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** Once a meeting is over: whether the papers of its event have been gathered. */
export async function meetingLines({ actor, event, membership, phase, locale }: MeetingInput): Promise<MeetingLine[]> {
  if (phase !== "closed") return []
  const t = wordsFor(locale, "archive")
  const count = await db().archiveItem.count({ where: { eventId: event.id } })
  return [
    {
      stage: "after",
      order: 95,
      area: "materials",
      label: t("title"),
      text: count > 0 ? t("filed", { count }) : t("notFiled"),
      state: count > 0 ? "done" : "none",
      action: mayRunEvent(actor, membership) ? { label: t("open"), href: `/events/${event.id}/archive` } : null,
    },
  ]
}
