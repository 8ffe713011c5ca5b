import type { MeetingPlan } from "../schema"

/** A meeting that has a time. */
export type Timed = MeetingPlan & { from: number; to: number }

export const hasTime = (meeting: MeetingPlan): meeting is Timed => meeting.from !== null && meeting.to !== null
