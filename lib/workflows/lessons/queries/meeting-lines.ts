import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayRunEvent } from "@/lib/core/events/policy"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { lessonsOf } from "./lessons"

/** Once a meeting is over, for those who run its event: the lessons that are still to be decided. */
export async function meetingLines({ actor, event, membership, phase, locale }: MeetingInput): Promise<MeetingLine[]> {
  if (phase !== "closed" || !mayRunEvent(actor, membership)) return []
  const t = wordsFor(locale, "lessons")
  const lessons = await lessonsOf(event, { now: clock.now(), locale })
  const open = lessons.filter(({ state }) => state === "open").length
  const kept = lessons.filter(({ state }) => state === "kept").length
  return [
    {
      stage: "after",
      order: 90,
      area: "materials",
      label: t("title"),
      text: lessons.length === 0 ? t("none") : t("tally", { open, kept }),
      state: open === 0 && lessons.length > 0 ? "done" : "none",
      action: { label: t("open"), href: `/events/${event.id}/lessons` },
    },
  ]
}
