import { db, type Tx } from "@/lib/platform/db"
import { meetingsWithArrivals } from "./log"

type UnclosedMeeting = { meetingId: string; title: string; kind: string; startsAt: Date }

/** Meetings of these events whose check-ins do not count until they are closed, by time. Callers check permissions. */
export async function unclosedMeetings(eventIds: string[], tx: Tx = db()): Promise<UnclosedMeeting[]> {
  const open = await tx.register.findMany({ where: { eventId: { in: eventIds }, endedAt: null } })
  const ids = await meetingsWithArrivals(
    open.map(({ meetingId }) => meetingId),
    tx,
  )
  if (ids.size === 0) return []
  const meetings = await tx.meeting.findMany({
    where: { id: { in: [...ids] } },
    orderBy: [{ startsAt: "asc" }, { id: "asc" }],
  })
  return meetings.flatMap(({ id, title, kind, startsAt }) => (startsAt ? { meetingId: id, title, kind, startsAt } : []))
}
