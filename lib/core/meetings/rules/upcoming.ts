import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { daysLater, midnightOf, type Zone } from "@/lib/kernel/zoned"
import type { MeetingPlan } from "../schema"

type Scheduled = MeetingPlan & { from: number; to: number }

/** Meetings that take place and have a time, earliest first. */
export const scheduledOf = oncePer((meetings: readonly MeetingPlan[]): Scheduled[] =>
  meetings
    .filter((meeting): meeting is Scheduled => !meeting.cancelled && meeting.from !== null && meeting.to !== null)
    .sort((a, b) => a.from - b.from),
)

/** Those that have not begun, and begin today or within so many days after it. Instants in minutes. */
export function beginningWithin(days: number, meetings: readonly MeetingPlan[], now: number, zone: Zone): Scheduled[] {
  const until = toMinutes(daysLater(midnightOf(fromMinutes(now), zone), days + 1, zone))
  return scheduledOf(meetings).filter(({ from }) => now < from && from < until)
}
