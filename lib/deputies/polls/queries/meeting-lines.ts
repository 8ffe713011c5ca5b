import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { pollsAddress } from "../rules/address"

/** The polls of a meeting that has any. */
export async function meetingLines({
  actor,
  event,
  membership,
  meeting,
  locale,
}: MeetingInput): Promise<MeetingLine[]> {
  const input = { eventId: event.id, meetingId: meeting.id }
  const polls = await db().poll.findMany({ where: { ...input, state: { not: "annulled" } }, select: { state: true } })
  if (polls.length === 0) return []
  const t = wordsFor(locale, "polls")
  const open = polls.filter(({ state }) => state !== "announced").length
  return [
    {
      stage: "during",
      order: 31,
      area: "checkIn",
      label: t("title"),
      text: t("onPage", { count: polls.length, open }),
      state: open > 0 ? "open" : "done",
      action: mayKeepRegister(actor, membership) ? { label: t("open"), href: pollsAddress(input) } : null,
    },
  ]
}
