import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import { db } from "@/lib/platform/db"

/** Elections of the meeting whose result is not confirmed. */
export const stillOpen: MeetingStateAnswers["stillOpen"] = async ({ event, meeting }) => {
  const elections = await db().election.findMany({
    where: { eventId: event.id, meetingId: meeting.id, state: { notIn: ["announced", "annulled"] } },
    select: { title: true, state: true },
    orderBy: { id: "asc" },
  })
  return elections.map((values) => ({
    path: `/events/${event.id}/attendance/${meeting.id}/elections`,
    sentence: { key: "stillOpen.election", values },
  }))
}
