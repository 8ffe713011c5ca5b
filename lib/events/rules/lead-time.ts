import { dayOf } from "@/lib/kernel/zoned"
import { workingDaysBefore } from "@/lib/office/rules/deadline"
import { workingDay } from "@/lib/office/rules/working-day"
import type { OfficeSettings } from "@/lib/office/schema"
import type { EventHead } from "../schema"

type Days = Pick<EventHead, "startsOn" | "endsOn" | "zone">

/** Whether an office works on an ISO day: as its calendar says, and on all days of its event. */
export const worksFor =
  ({ startsOn, endsOn }: Days, ownDays: OfficeSettings["ownDays"]) =>
  (day: string): boolean =>
    (startsOn <= day && day <= endsOn) || workingDay(day, ownDays).works

/** 倒排: the deadline so many working days before a meeting, or before the event; negative days count from its end. */
export function leadDeadline(
  days: number,
  meetingStart: Date | null,
  event: Days,
  ownDays: OfficeSettings["ownDays"],
): Date {
  const day = meetingStart ? dayOf(meetingStart, event.zone) : days < 0 ? event.endsOn : event.startsOn
  return workingDaysBefore(day, days, event.zone, worksFor(event, ownDays))
}
