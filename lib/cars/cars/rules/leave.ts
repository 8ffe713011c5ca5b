import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { type PresenceScope, scopeCovers } from "@/lib/core/presence/rules/scope"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayIn } from "./rides"

type LeftEvent = Pick<EventHead, "kind" | "zone" | "startsOn" | "endsOn">

/** Whether leave from an event covers a ride that is for none of its meetings. Leave from a small meeting says nothing of the day. */
export function fallsInLeave(scope: PresenceScope, event: LeftEvent, at: number): boolean {
  const day = dayIn(event, at)
  if (day < event.startsOn || day > event.endsOn || (scope.from === null && isSmallMeeting(event))) return false
  return scopeCovers(scope, fromMinutes(at))
}

/** Names the decision that a ride stays in spite of this leave. It holds for one time of the ride, `at`, in minutes since the epoch. */
export const keptLeaveKey = (leaveId: string, at: number): string => `${leaveId} ${at}`
