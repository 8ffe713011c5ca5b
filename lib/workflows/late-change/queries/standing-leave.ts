import type { Change } from "@/lib/core/contracts/change"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { type PresenceScope, scopeCovers, scopeOf } from "@/lib/core/presence/rules/scope"
import { instantOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"

type Asked = Pick<Change, "event" | "now" | "before" | "meetings"> & {
  readonly participationId: string
  readonly scope: PresenceScope
}

/** Whether leave for `leave` includes all that is still to come of `asked`. */
function includes(leave: PresenceScope, asked: PresenceScope, { event, now, before }: Asked): boolean {
  if (asked.meetingId !== null)
    return before.meetings.some((meeting) => meeting.id === asked.meetingId && scopeCovers(leave, heldOf(meeting)))
  if (leave.from === null) return leave.meetingId === null
  const from = asked.from ?? instantOf(event.startsOn, "00:00", event.zone)
  const to = asked.to ?? instantOf(event.endsOn, "24:00", event.zone)
  return from !== null && to !== null && (leave.from <= from || leave.from <= now) && to <= leave.to
}

/** The id of approved leave that covers the leave which the desk is given. Null when there is none. */
export async function standingLeave(asked: Asked, tx: Tx): Promise<string | null> {
  const { participationId, scope, before, meetings, now } = asked
  // Leave from a span that is over corrects its closed meetings, which wider leave may not reach.
  if (scope.to !== null && scope.to <= now) return null
  // They may have said since that they come to one of these meetings.
  if (meetings.some((meeting) => absentOf([participationId], before.presence, heldOf(meeting)).length === 0))
    return null
  const rows = await tx.presence.findMany({
    where: { participationId, answer: "LEAVE", decision: "APPROVED", noticeId: null, endedAt: null },
    orderBy: { id: "asc" },
  })
  return rows.find((row) => includes(scopeOf(row), scope, asked))?.id ?? null
}
