import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayRunEvent } from "@/lib/core/events/policy"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { archivePageData } from "./page-data"

/** Once a meeting is over: whether the papers of its event have been gathered. */
export async function meetingLines({ actor, event, membership, phase, locale }: MeetingInput): Promise<MeetingLine[]> {
  if (phase !== "closed") return []
  const t = wordsFor(locale, "archive")
  const count = await db().archiveItem.count({ where: { eventId: event.id } })
  // Only those who run the event can be told whether it is up to date.
  const page = count > 0 ? await archivePageData(actor, event.id, { now: clock.now(), locale }) : null
  return [
    {
      stage: "after",
      order: 95,
      area: "materials",
      label: t("title"),
      text: page?.isBehind ? t("behind") : count > 0 ? t("filed", { count }) : t("notFiled"),
      state: page ? (page.isBehind ? "attention" : "done") : "none",
      action: mayRunEvent(actor, membership) ? { label: t("open"), href: `/events/${event.id}/archive` } : null,
    },
  ]
}
