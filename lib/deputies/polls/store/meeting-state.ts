import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import { db } from "@/lib/platform/db"
import { pollsAddress } from "../rules/address"

/** Polls of the meeting whose result is not confirmed. */
export const stillOpen: MeetingStateAnswers["stillOpen"] = async ({ event, meeting }) => {
  const input = { eventId: event.id, meetingId: meeting.id }
  const polls = await db().poll.findMany({
    where: { ...input, state: { notIn: ["announced", "annulled"] } },
    select: { title: true, state: true },
    orderBy: { id: "asc" },
  })
  return polls.map((values) => ({ path: pollsAddress(input), sentence: { key: "stillOpen.poll", values } }))
}
