import type { EventHead } from "@/lib/core/events/schema"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import type { PresenceScope } from "./scope"

/** Whether leave from an ISO day on was asked for later than `days` before it (as in 三亚). */
export const askedLate = (askedOn: string, from: string, days: number): boolean => dayAfter(askedOn, days) > from

/** Whether a reason names one of a closed list. An empty list allows any (运城 has one). */
export const isListedReason = (reason: string, valid: readonly string[]): boolean =>
  valid.length === 0 || valid.some((allowed) => reason.includes(allowed))

type Leave = { readonly scope: PresenceScope; readonly meetingStart: Date | null }

/** The ISO days of the event that a leave touches, in order. */
function daysOfLeave({ scope, meetingStart }: Leave, { startsOn, endsOn, zone }: EventHead): string[] {
  if (scope.meetingId !== null) return meetingStart ? [dayOf(meetingStart, zone)] : []
  const last = scope.to ? dayOf(new Date(scope.to.getTime() - 1), zone) : endsOn
  const days: string[] = []
  for (let day = scope.from ? dayOf(scope.from, zone) : startsOn; day <= last; day = dayAfter(day, 1)) days.push(day)
  return days
}

/**
 * How a request stands to the event's rules. `granted`: the person's other approved leave, so that a long leave is long also
 * when it is asked for day by day (佛山).
 */
export function judgeLeave(
  request: Leave & { readonly saidAt: Date; readonly reason: string },
  granted: readonly Leave[],
  event: EventHead,
) {
  const { leaveDays, leaveReasons, longLeaveDays } = event.settings.attendance
  const [first] = daysOfLeave(request, event)
  return {
    late: first !== undefined && askedLate(dayOf(request.saidAt, event.zone), first, leaveDays),
    unlisted: !isListedReason(request.reason, leaveReasons),
    long: new Set([request, ...granted].flatMap((leave) => daysOfLeave(leave, event))).size > longLeaveDays,
  }
}
