import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import type { Material } from "../schema"
import { meetingOf } from "./audience"

export type Calendar = {
  readonly event: Pick<EventHead, "startsOn" | "endsOn" | "zone">
  readonly meetings: readonly MeetingPlan[]
}

function minuteOf(day: string, time: string, zone: string): number | null {
  const instant = instantOf(day, time, zone)
  return instant && toMinutes(instant)
}

/** When a paper is used, in minutes: at its meeting, or throughout the event. Null while its meeting has no time. */
export function timeInUse(material: Pick<Material, "meetingId">, calendar: Calendar): Interval | null {
  const { startsOn, endsOn, zone } = calendar.event
  const { from, to } = meetingOf(material, calendar) ?? {
    from: minuteOf(startsOn, "00:00", zone),
    to: minuteOf(endsOn, "24:00", zone),
  }
  return from === null || to === null ? null : { from, to }
}

export const isPast = (material: Material, calendar: Calendar, now: number): boolean =>
  meetingOf(material, calendar)?.closed === true ||
  (timeInUse(material, calendar)?.to ?? Number.POSITIVE_INFINITY) <= now

/** 送达期限 in minutes: the end of its day, but no later than the start of its meeting. Null while there is nothing to count from. */
export function deadlineOf(
  material: Pick<Material, "meetingId" | "dueOn" | "leadDays">,
  calendar: Calendar,
): number | null {
  const { zone } = calendar.event
  const start = timeInUse(material, calendar)?.from
  const day = material.dueOn || (start !== undefined && dayAfter(dayOf(fromMinutes(start), zone), -material.leadDays))
  const end = day ? minuteOf(day, "23:59", zone) : null
  return end !== null && start !== undefined && material.meetingId !== null ? Math.min(end, start) : end
}

/** The meeting at whose end the numbered copies come back: the paper's own, or else the last of the event. */
export const returnMeetingOf = (material: Material, calendar: Pick<Calendar, "meetings">): MeetingPlan | undefined =>
  meetingOf(material, calendar) ??
  calendar.meetings
    .filter(({ cancelled, to }) => !cancelled && to !== null)
    .toSorted((a, b) => (a.to ?? 0) - (b.to ?? 0))
    .at(-1)
