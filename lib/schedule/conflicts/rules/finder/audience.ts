import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPause } from "@/lib/core/meetings/schema/kinds"
import { whoComes } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { toMinutes } from "@/lib/kernel/interval"
import { rivalsOf, sessionsForAll } from "../for-all"
import { idsOf, type Prepared } from "../prepare"
import type { FinderInput } from "./input"
import type { TimeReason } from "./reasons"

/** Why another time would cost a meeting its audience: a session for all, or people who are not there then. */
export type Audience = (from: number, to: number) => TimeReason[]

/** Those whose days count. An assembly does not wait for a member who is on leave, unless they chair or speak. */
function peopleToKeep(meeting: MeetingPlan, required: Iterable<number>, prepared: Prepared): string[] {
  const { plan, roster } = prepared
  if (!plan.settings?.hasOpenSessions) return idsOf(resolveNumbers(meeting.scopes, roster, ["CHAIR", "SPEAK"]), roster)
  return sessionsForAll(prepared).has(meeting.id) ? plan.participants.map(({ id }) => id) : idsOf(required, roster)
}

/** Counts those who can come now, but not at another start. That changes only where somebody's absence begins or ends. */
export function lossesOf(
  meeting: MeetingPlan,
  required: Iterable<number>,
  prepared: Prepared,
): (from: number) => number {
  const { presence } = prepared
  const ids = peopleToKeep(meeting, required, prepared)
  const spans = (id: string): Date[] =>
    (presence.get(id) ?? []).flatMap(({ scope }) => (scope.from && scope.to ? [scope.from, scope.to] : []))
  const comes = (id: string, from: number | null): boolean =>
    whoComes([id], presence, heldOf({ id: meeting.id, from })).includes(id)
  const coming = ids.filter((id) => spans(id).length > 0 && comes(id, meeting.from))
  const edges = [...new Set(coming.flatMap(spans).map(toMinutes))]
  const known = new Map<number, number>()
  return (from) => {
    const period = edges.filter((edge) => edge <= from).length
    const lost = known.get(period) ?? coming.filter((id) => !comes(id, from)).length
    known.set(period, lost)
    return lost
  }
}

export function audienceOf(input: FinderInput, prepared: Prepared): Audience {
  const meeting = prepared.meetings.get(input.meetingId ?? "")
  if (!meeting) return () => []
  const rivalAt = rivalsOf(meeting.id, prepared)
  const lostAt = lossesOf(meeting, input.required, prepared)
  return (from, to) => {
    if (from === meeting.from && to === meeting.to) return []
    const found: TimeReason[] = []
    const rival = rivalAt(from, to)?.meeting
    if (rival) {
      const own = !sessionsForAll(prepared).has(rival.id) && !isPause(rival)
      found.push({ code: "for_all", title: rival.title, own })
    }
    const people = lostAt(from)
    if (people > 0) found.push({ code: "away", people })
    return found
  }
}
