import { hasTime, type Timed } from "@/lib/core/meetings/rules/timed"
import { meetingTree } from "@/lib/core/meetings/rules/tree"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"

export const range = (count: number): number[] => Array.from({ length: count }, (_, n) => n)

/** The meeting during which this one takes place as a 会中会; null when there is none, or when it comes afterwards. */
export function parentAround(plan: ConflictPlan, meeting: MeetingPlan): Timed | null {
  if (!hasTime(meeting) || meeting.parentId === null) return null
  const above = new Set(meetingTree(plan.meetings).ancestorsOf(meeting.id))
  const around = plan.meetings.find(
    (heading) =>
      above.has(heading.id) &&
      !heading.cancelled &&
      hasTime(heading) &&
      heading.from <= meeting.from &&
      meeting.from < heading.to,
  )
  return around && hasTime(around) ? around : null
}
