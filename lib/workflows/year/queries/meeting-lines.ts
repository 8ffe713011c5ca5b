import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadYear } from "../policy"

/** For a meeting that was made from a year's plan: the way back to its line. */
export async function meetingLines({ actor, event, locale }: MeetingInput): Promise<MeetingLine[]> {
  const line = mayReadYear(actor) ? await db().yearLine.findFirst({ where: { madeEventId: event.id } }) : null
  if (!line) return []
  const t = wordsFor(locale, "year")
  return [
    {
      stage: "before",
      order: 95,
      area: "notice",
      label: t("title"),
      text: t("planOf", { year: String(line.year) }),
      state: "done",
      action: { label: t("see.plan"), href: `/year?span=month&day=${event.startsOn}` },
    },
  ]
}
