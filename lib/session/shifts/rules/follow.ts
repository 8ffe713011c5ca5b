import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { contains, type Interval, minutesOrNull, overlaps } from "@/lib/kernel/interval"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { FollowedMeeting, RotaShift } from "../schema"
import { earliestFirst } from "./stored"

type Room = Parameters<typeof roomTitle>[0] & { readonly id: string }
type Placed = Pick<MeetingPlan, "id" | "from" | "to" | "roomId" | "cancelled">
export type FollowedMeetings = ReadonlyMap<string, FollowedMeeting>

/** The meetings that have a time, by id. */
export function followedMeetings(meetings: readonly Placed[], rooms: readonly Room[]): FollowedMeetings {
  const titles = new Map(rooms.map((room) => [room.id, roomTitle(room)]))
  return new Map(
    meetings.flatMap(({ id, from, to, roomId, cancelled }): [string, FollowedMeeting][] =>
      from === null || to === null ? [] : [[id, { id, from, to, cancelled, room: titles.get(roomId ?? "") ?? "" }]],
    ),
  )
}

/** The meetings as helpers may hear of them: as published, or as drafted if they have never been. */
export function publishedMeetings(drafted: FollowedMeetings, plan: PlanSnapshot | undefined): FollowedMeetings {
  const meetings = (plan?.meetings ?? []).map((meeting) => ({
    ...meeting,
    from: minutesOrNull(meeting.startsAt),
    to: minutesOrNull(meeting.endsAt),
  }))
  return new Map([...drafted, ...followedMeetings(meetings, plan?.rooms ?? [])])
}

/** An hour that is at or after a meeting's end goes with that end, and any other with its start. A shift never loses its length. */
function movedHours(shift: Interval, was: Interval, is: Interval): Interval {
  const move = (minute: number): number => minute + (minute >= was.to ? is.to - was.to : is.from - was.from)
  const from = move(shift.from)
  const to = move(shift.to)
  return { from, to: to > from ? to : from + shift.to - shift.from }
}

/**
 * A shift with the hours, room and state that its meeting gives it; cancelled if that is gone or has no time. One that is over stays,
 * unless it moves to a time to come.
 */
export function followMeeting(shift: RotaShift, meetings: FollowedMeetings, now: number): RotaShift {
  const meeting = shift.meeting && meetings.get(shift.meeting.id)
  if (!shift.meeting) return shift
  if (!meeting) return shift.to > now ? { ...shift, cancelled: true } : shift
  const hours = movedHours(shift, shift.meeting, meeting)
  if (Math.max(shift.to, hours.to) <= now) return shift
  return {
    ...shift,
    ...hours,
    meeting: { id: meeting.id, from: meeting.from, to: meeting.to },
    place: shift.inMeetingRoom ? meeting.room : shift.place,
    cancelled: meeting.cancelled,
  }
}

export const followMeetings = (shifts: readonly RotaShift[], meetings: FollowedMeetings, now: number): RotaShift[] =>
  earliestFirst(shifts.map((shift) => followMeeting(shift, meetings, now)))

/** Whether a typed place is the meeting's room, with or without its building. */
export const isRoomOf = (place: string, { room }: FollowedMeeting): boolean =>
  place !== "" && [room, room.split("·").at(-1)?.trim()].some((name) => name?.toLowerCase() === place.toLowerCase())

/** So many minutes before and after a meeting still count as its hours. */
const AROUND = 45

export const hasHoursOf = (shift: Interval, meeting: Interval): boolean =>
  overlaps(shift, meeting) && Math.abs(shift.from - meeting.from) <= AROUND && Math.abs(shift.to - meeting.to) <= AROUND

/** Whether a shift with hours of its own looks made for a meeting as it `was`, and no longer covers it as it `is`. */
export function isLeftBehind(
  shift: RotaShift,
  was: FollowedMeeting | undefined,
  is: FollowedMeeting | undefined,
): boolean {
  if (shift.meeting || !was || !overlaps(shift, was)) return false
  const stillCovers = is && !is.cancelled && is.room === was.room && contains(shift, is)
  return (hasHoursOf(shift, was) || isRoomOf(shift.place, was)) && !stillCovers
}
