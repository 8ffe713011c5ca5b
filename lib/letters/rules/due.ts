import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, midnightOf, type Zone } from "@/lib/kernel/zoned"
import { scheduledOf } from "@/lib/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/meetings/schema"
import { workingDaysBefore } from "@/lib/office/rules/deadline"
import type { LetterContent } from "../schema"

/** The last minute (since the epoch) in which a letter is sent in time. Null without a lead time, or while its meeting has no time. */
export function lastMinuteToSend(
  { meetingId, leadDays, workingDays }: LetterContent,
  meetings: readonly MeetingPlan[],
  zone: Zone,
  works: Parameters<typeof workingDaysBefore>[3],
): number | null {
  const first = scheduledOf(meetings).find(({ id }) => meetingId === null || id === meetingId)
  if (!first || leadDays <= 0) return null
  const day = dayOf(fromMinutes(first.from), zone)
  // The law counts calendar days; a deadline on a day off falls on the working day before.
  const due = workingDays
    ? workingDaysBefore(day, leadDays, zone, works)
    : workingDaysBefore(dayAfter(day, 1 - leadDays), 1, zone, works)
  return due ? toMinutes(midnightOf(due, zone)) + DAY - 1 : null
}
