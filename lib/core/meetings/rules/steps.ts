import type { MeetingPlan } from "../schema"
import { withMainRoom } from "./rooms"

/** The room and time of a meeting. `from` and `to` null = unscheduled. */
export type MeetingPlace = { roomId: string | null; from: number | null; to: number | null }
/** The move of one meeting. */
type Shift = { meetingId: string; before: MeetingPlace; after: MeetingPlace }
/** One undoable step on the board: the move of a meeting, or of a meeting with everything below it. */
export type BoardStep = { shifts: readonly Shift[] }

export const placeOfMeeting = ({ roomId, from, to }: MeetingPlace): MeetingPlace => ({ roomId, from, to })
export const isSamePlace = (a: MeetingPlace, b: MeetingPlace): boolean =>
  a.roomId === b.roomId && a.from === b.from && a.to === b.to

/** The step from `meetings` to their state after a move. Meetings that stay where they are are left out. */
export function stepTo(meetings: readonly MeetingPlan[], moved: readonly MeetingPlan[]): BoardStep {
  const byId = new Map(meetings.map((meeting) => [meeting.id, meeting]))
  return {
    shifts: moved.flatMap((after): Shift[] => {
      const before = byId.get(after.id)
      return before && !isSamePlace(before, after)
        ? [{ meetingId: after.id, before: placeOfMeeting(before), after: placeOfMeeting(after) }]
        : []
    }),
  }
}

/** Applies a step. Meetings it does not change stay the same objects. */
export function afterStep(meetings: readonly MeetingPlan[], step: BoardStep): readonly MeetingPlan[] {
  const spots = new Map(step.shifts.map((shift) => [shift.meetingId, shift.after]))
  return meetings.map((meeting) => {
    const spot = spots.get(meeting.id)
    if (!spot || isSamePlace(spot, meeting)) return meeting
    const length = spot.from === null && meeting.from !== null && meeting.to !== null ? meeting.to - meeting.from : null
    return { ...withMainRoom(meeting, spot.roomId), ...spot, ...(length === null ? {} : { minutes: length }) }
  })
}
