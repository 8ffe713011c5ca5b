import type { MeetingLines } from "@/lib/core/contracts/meeting-lines"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadFollowUp } from "../policy"

/** The opinions and decisions of a meeting that were entered in the ledger by hand. */
export const meetingLines: MeetingLines["meetingLines"] = async ({ actor, meeting, locale }) => {
  const select = { endedOn: true, sourceText: true }
  const items = mayReadFollowUp(actor)
    ? await db().followUpItem.findMany({ where: { sourceId: meeting.id }, select })
    : []
  const [first] = items
  if (!first) return []
  const t = wordsFor(locale, "followUp")
  const open = items.filter(({ endedOn }) => endedOn === null).length
  return [
    {
      stage: "after",
      order: 80,
      area: "script",
      label: t("word"),
      text: t("meetingLine", { count: items.length, open }),
      state: open > 0 ? "open" : "done",
      action: { label: t("open"), href: `/follow-up?q=${encodeURIComponent(first.sourceText.slice(0, 60))}` },
    },
  ]
}
