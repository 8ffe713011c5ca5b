import { hasTime } from "@/lib/core/meetings/rules/timed"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { lossesOf } from "@/lib/schedule/conflicts/rules/finder/audience"
import { rivalryIn } from "@/lib/schedule/conflicts/rules/for-all"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { peopleFor } from "./rooms"

/** Tells whether all who come to a meeting now can come at another start. Only events with open sessions ask. */
export function keepsPeople(meeting: MeetingPlan, prepared: Prepared): (from: number) => boolean {
  if (!prepared.plan.settings?.hasOpenSessions) return () => true
  const lostAt = lossesOf(meeting, peopleFor(meeting, prepared).required, prepared)
  return (from) => lostAt(from) === 0
}

/**
 * One of `meetings` that must not run beside this meeting at this time, but would. Two that both keep their time of the plan
 * `before` may stay side by side.
 */
export function rivalAmong(
  meetings: readonly MeetingPlan[],
  id: string,
  time: Interval,
  before: Prepared,
): MeetingPlan | undefined {
  const areRivals = rivalryIn(before)
  const stays = (meetingId: string, from: number): boolean => before.meetings.get(meetingId)?.from === from
  return meetings.find(
    (other) =>
      hasTime(other) &&
      !other.cancelled &&
      overlaps(other, time) &&
      areRivals(id, other.id) &&
      !(stays(id, time.from) && stays(other.id, other.from)),
  )
}
