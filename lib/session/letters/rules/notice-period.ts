import type { EventHead } from "@/lib/core/events/schema"
import { limitSettings } from "@/lib/core/events/schema/limits"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPlenary, kindRules } from "@/lib/core/meetings/schema/kinds"
import type { LetterKind } from "../schema"

const USUAL = limitSettings.parse({})

/**
 * How long ahead a new letter is to be sent. The event's own period comes first. Where it has set none, the notice of a session of the
 * congress goes out a month ahead. A meeting of the standing committee does not take the period of a session that it stands in.
 */
export function noticePeriod(
  kind: LetterKind,
  meetingId: string | null,
  {
    event,
    plan,
  }: { readonly event: Pick<EventHead, "settings">; readonly plan: { readonly meetings: readonly MeetingPlan[] } },
): { leadDays: number; leadMonths: number } {
  const { noticeDays, noticeMonths } = event.settings.limits
  const called = plan.meetings.filter(({ id }) => meetingId === null || id === meetingId)
  const inSession = event.settings.attendance.body === "congress" && plan.meetings.some(isPlenary)
  if (inSession && called.every((meeting) => kindRules(meeting.kind).quorum === "committee"))
    return { leadDays: USUAL.noticeDays, leadMonths: 0 }
  const unset = noticeDays === USUAL.noticeDays && noticeMonths === USUAL.noticeMonths
  return inSession && unset && kind === "meeting" && called.some(isPlenary)
    ? { leadDays: 0, leadMonths: 1 }
    : { leadDays: noticeDays, leadMonths: noticeMonths }
}
