import type { MeetingPlan } from "../schema"
import { parallelGroups } from "./parallel-groups"
import { withMainRoom } from "./rooms"
import { familyOf } from "./tree"

export type Move = {
  meetingId: string
  from: number | null
  to: number | null
  roomId: string | null
  family: boolean
  slot?: boolean
}

/**
 * The meetings changed by a move, with their new values. With `family`, all meetings below it move by the same number
 * of minutes, and those in the same room go to the new room too. An unscheduled meeting moves alone. With `slot`, the
 * other groups of its slot get the same time and keep their rooms.
 */
export function movedMeetings(meetings: readonly MeetingPlan[], move: Move): MeetingPlan[] {
  const main = meetings.find((meeting) => meeting.id === move.meetingId)
  if (!main) return []
  const moved: MeetingPlan[] = [{ ...withMainRoom(main, move.roomId), from: move.from, to: move.to }]
  if (move.slot && (move.from !== main.from || move.to !== main.to))
    for (const meeting of parallelGroups(meetings).get(main.id)?.members ?? [])
      if (meeting.id !== main.id && !meeting.closed) moved.push({ ...meeting, from: move.from, to: move.to })
  if (!move.family || main.from === null || move.from === null) return moved
  const shift = move.from - main.from
  for (const id of familyOf(meetings, main.id)) {
    const below = meetings.find((meeting) => meeting.id === id)
    if (!below || below.id === main.id) continue
    const from = below.from === null ? null : below.from + shift
    const to = below.to === null ? null : below.to + shift
    const roomId = below.roomId === main.roomId ? move.roomId : below.roomId
    if (from !== below.from || roomId !== below.roomId) moved.push({ ...withMainRoom(below, roomId), from, to })
  }
  return moved
}
