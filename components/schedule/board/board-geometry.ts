import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { inLanes } from "@/lib/kernel/lanes"
import type { Zone } from "@/lib/kernel/zoned"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"
import type { ConflictPlan, OutsideHold } from "@/lib/schedule/conflicts/schema"

/** A day of the schedule: [from, to) in minutes since the epoch. */
export type BoardDay = { iso: string; label: string; from: number; to: number }

/** A proposed place for a meeting, before it is saved. Minutes since the epoch. */
export type Placement = {
  meetingId: string
  roomId: string | null
  from: number
  to: number
  /** The place was proposed for this group only, without the rest of its slot. */
  alone?: boolean
}

/** Key of the row for scheduled meetings without a room. */
export const NO_ROOM = "none"

export type ScheduledMeeting = MeetingPlan & { from: number; to: number }

export const isScheduled = (meeting: MeetingPlan): meeting is ScheduledMeeting =>
  !meeting.cancelled && meeting.from !== null && meeting.to !== null

/** Meetings that touch the day [dayFrom, dayTo). */
export const ofDay = (meetings: readonly MeetingPlan[], dayFrom: number, dayTo: number): ScheduledMeeting[] =>
  meetings.filter(isScheduled).filter((meeting) => meeting.from < dayTo && meeting.to > dayFrom)

/** The holds of a room by others on a day. */
export const outsideHoldsOf = ({ outside }: ConflictPlan, roomId: string, day: Interval): OutsideHold[] =>
  outside.filter((hold) => hold.subjectKind === "ROOM" && hold.subjectId === roomId && overlaps(hold, day))

/** The parts of a day before a room opens and after it closes. */
export const closedHours = ({ opensAt, closesAt }: RoomDto, day: Interval, zone: Zone): Interval[] => [
  ...(opensAt > 0 ? [{ from: day.from, to: atClock(day.from, opensAt, zone) }] : []),
  ...(closesAt < 1440 ? [{ from: atClock(day.from, closesAt, zone), to: day.to }] : []),
]

/** The hours always shown, so that there is space to plan in the evening. */
const EARLY = 7 * 60
const LATE = 22 * 60

/**
 * The hours to show: 7 to 22 o'clock, extended for earlier or later meetings. Full hours, in minutes since the epoch.
 */
export function dayWindow(meetings: readonly Interval[], dayFrom: number, dayTo: number): { from: number; to: number } {
  const hour = (minutes: number, round: (hours: number) => number) => dayFrom + round((minutes - dayFrom) / 60) * 60
  const from = Math.min(dayFrom + EARLY, ...meetings.map((meeting) => hour(meeting.from, Math.floor)))
  const to = Math.max(dayFrom + LATE, ...meetings.map((meeting) => hour(meeting.to, Math.ceil)))
  return { from: Math.max(dayFrom, from), to: Math.min(dayTo, to) }
}

/** Pixels per minute of the timeline. A day of short sessions is stretched in whole steps, so that their titles have room. */
export function timelineScale(meetings: readonly Interval[]): number {
  const lengths = meetings.map(({ from, to }) => to - from).sort((a, b) => a - b)
  const usual = lengths[Math.floor(lengths.length / 2)] ?? 60
  return 1.4 * (usual <= 30 ? 4 : usual < 60 ? 2 : 1)
}

export type Laned = { meeting: ScheduledMeeting; lane: number }

/** Meetings that overlap are placed one below another. */
export function lanesOf(meetings: readonly ScheduledMeeting[]): { blocks: Laned[]; lanes: number } {
  const { laned, lanes } = inLanes(meetings)
  return { blocks: laned.map(({ item: meeting, lane }) => ({ meeting, lane })), lanes }
}

/**
 * The first free hour from nine o'clock on, or nine o'clock when the day is full. `taken` in minutes since the epoch.
 */
export function freeHour(
  taken: readonly { from: number; to: number }[],
  dayFrom: number,
  zone: Zone,
): { from: number; to: number } {
  const nine = atClock(dayFrom, 9 * 60, zone)
  for (let from = nine; from + 60 <= atClock(dayFrom, LATE, zone); from += 15)
    if (!taken.some((busy) => busy.from < from + 60 && busy.to > from)) return { from, to: from + 60 }
  return { from: nine, to: nine + 60 }
}

/** Rounds to five minutes. */
export const snap = (minutes: number): number => Math.round(minutes / 5) * 5

/** Unscheduled meetings that are not headings. They are listed below the board. */
export const waiting = (meetings: readonly MeetingPlan[]): MeetingPlan[] => {
  const parents = new Set(meetings.map((meeting) => meeting.parentId))
  return meetings.filter((meeting) => !meeting.cancelled && !isScheduled(meeting) && !parents.has(meeting.id))
}

/**
 * The initial values for moving a meeting: its current place, or for an unscheduled one nine o'clock of the day with
 * its planned length.
 */
export function defaultPlacement(meeting: MeetingPlan, dayFrom: number, zone: Zone): Placement {
  const { id: meetingId, roomId, minutes } = meeting
  const from = meeting.from ?? atClock(dayFrom, 9 * 60, zone)
  return { meetingId, roomId, from, to: meeting.to ?? from + (minutes ?? 60) }
}
