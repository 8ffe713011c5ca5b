import type { MeetingInput, MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

/** Votes and elections, at a meeting that can decide. */
export async function meetingLines({
  actor,
  event,
  membership,
  meeting,
  locale,
}: MeetingInput): Promise<MeetingLine[]> {
  if (kindRules(meeting.kind).quorum === "none" || !eventTraits(event).followsCongressRules) return []
  const t = wordsFor(locale, "votes.onPage")
  const ofMeeting = { eventId: event.id, meetingId: meeting.id }
  const [votes, elections] = await Promise.all([
    db().vote.count({ where: { headCount: ofMeeting, annulledFor: "" } }),
    db().election.findMany({ where: { ...ofMeeting, state: { not: "annulled" } }, select: { state: true } }),
  ])
  const open = elections.filter(({ state }) => state !== "announced").length
  const href = `/events/${event.id}/attendance/${meeting.id}/${elections.length > 0 ? "elections" : "votes"}`
  const some = votes + elections.length > 0
  return [
    {
      stage: "during",
      order: 30,
      area: "checkIn",
      label: t("votes"),
      text: some ? t("counted", { votes, elections: elections.length, open }) : t("none"),
      state: open > 0 ? "open" : some ? "done" : "none",
      action: mayKeepRegister(actor, membership) ? { label: t("open"), href } : null,
    },
  ]
}
