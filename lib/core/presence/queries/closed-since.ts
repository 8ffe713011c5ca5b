import type { ClosedRefusal } from "@/lib/core/events/store/keep-closed"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { type PresenceScope, scopeCovers } from "../rules/scope"

/** Refuses when a meeting in this scope has closed after `since`, because its record rests on the leave as it stood at the close. */
export async function checkNoneClosed(
  tx: Tx,
  eventIds: readonly string[],
  scope: PresenceScope,
  since: Date,
): Promise<Outcome<null, ClosedRefusal>> {
  const meetings = await tx.$queryRaw<{ meetingId: string; title: string; startsAt: Date | null }[]>`
    SELECT state."meetingId", meeting.title, meeting."startsAt"
    FROM "MeetingState" state JOIN "Meeting" meeting ON meeting.id = state."meetingId"
    WHERE state."eventId" = ANY(${[...eventIds]}) AND state.phase = 'closed' AND state.since > ${since} ORDER BY state.since`
  const closed = meetings.find((meeting) => scopeCovers(scope, meeting))
  return closed ? refuse({ code: "meeting_closed", title: closed.title }) : accept(null)
}
