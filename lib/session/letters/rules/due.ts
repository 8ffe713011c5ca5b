import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { lastDayOfNotice, workingDaysBefore } from "@/lib/core/office/rules/deadline"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, daysLater, midnightOf, type Zone } from "@/lib/kernel/zoned"
import type { LetterContent } from "../schema"

/** The last minute (since the epoch) in which a letter is sent in time. Null without a lead time, or while its meeting has no time. */
export function lastMinuteToSend(
  { meetingId, leadDays, leadMonths, workingDays }: LetterContent,
  meetings: readonly MeetingPlan[],
  zone: Zone,
  works: Parameters<typeof workingDaysBefore>[3],
): number | null {
  const first = scheduledOf(meetings).find(({ id }) => meetingId === null || id === meetingId)
  if (!first || (leadDays <= 0 && leadMonths <= 0)) return null
  const day = dayOf(fromMinutes(first.from), zone)
  // Counted by the calendar, a deadline on a day off falls on the working day before.
  const due =
    workingDays && leadMonths === 0
      ? workingDaysBefore(day, leadDays, zone, works)
      : workingDaysBefore(dayAfter(lastDayOfNotice(day, leadDays, leadMonths), 1), 1, zone, works)
  return due ? toMinutes(midnightOf(daysLater(due, 1, zone), zone)) - 1 : null
}
