import type { Interval } from "@/lib/kernel/interval"
import type { MeetingPlan } from "../schema"
import { roomIdsOf } from "./rooms"
import { meetingTree } from "./tree"

/**
 * One period in which a room is taken for a meeting and for meetings inside it that share the room. `from`–`to`
 * includes set-up and clear-away; `held` is the time of the meetings themselves. Minutes since the epoch.
 */
export type RoomHold = {
  /** The meeting under which the hold is stored. */
  meetingId: string
  roomId: string
  from: number
  to: number
  held: Interval
  /** The meeting itself, then those that share its hold. */
  members: string[]
}

export type RoomMargins = { id: string; setUpMinutes: number; clearAwayMinutes: number }

/** A meeting has one hold in each of its rooms. */
export const holdKey = (meetingId: string, roomId: string): string => `${meetingId} ${roomId}`

/** For sorted lists of numbers: true when `outer` contains all of `inner`. */
export function isSubset(inner: Int32Array, outer: Int32Array): boolean {
  let at = 0
  for (const number of inner) {
    while (at < outer.length && (outer[at] as number) < number) at += 1
    if (outer[at] !== number) return false
  }
  return true
}

/** True when a meeting and one of its ancestors are both in one of these rooms. */
export function mayShareHold(meetings: readonly MeetingPlan[], roomIds: readonly string[]): boolean {
  const tree = meetingTree(meetings)
  const rooms = new Map(
    meetings.map((meeting) => [meeting.id, roomIdsOf(meeting).filter((id) => roomIds.includes(id))]),
  )
  return [...rooms].some(([id, own]) =>
    own.some((roomId) => tree.ancestorsOf(id).some((above) => rooms.get(above)?.includes(roomId))),
  )
}

/**
 * The rooms taken by meetings. A meeting shares the hold of an ancestor when it is in the same room, its people are all
 * among the ancestor's people, and its time lies inside the ancestor's or adjoins it. Then there is no conflict and no
 * margin between them, and the hold covers both. An ancestor without named people covers everybody. Cancelled and
 * unscheduled meetings and those without a room hold nothing. `peopleOf` is called only when needed.
 */
export function roomHolds(
  meetings: readonly MeetingPlan[],
  rooms: readonly RoomMargins[],
  peopleOf: (meetingId: string) => Int32Array,
): RoomHold[] {
  const tree = meetingTree(meetings)
  const margins = new Map(rooms.map((room) => [room.id, room]))
  const placed = meetings.filter(
    (m) => !m.cancelled && m.roomId !== null && m.from !== null && m.to !== null && m.from < m.to,
  )
  const ordered = [...placed].sort(
    (a, b) =>
      tree.depthOf(a.id) - tree.depthOf(b.id) || (a.from as number) - (b.from as number) || a.position - b.position,
  )
  const holdOf = new Map<string, RoomHold>()
  const holds: RoomHold[] = []
  for (const meeting of ordered)
    for (const roomId of roomIdsOf(meeting)) {
      const from = meeting.from as number
      const to = meeting.to as number
      const above = tree.ancestorsOf(meeting.id).find((id) => holdOf.has(holdKey(id, roomId)))
      const hold = above === undefined ? undefined : holdOf.get(holdKey(above, roomId))
      if (hold && above !== undefined && from <= hold.held.to && to >= hold.held.from) {
        const covering = peopleOf(above)
        if (covering.length === 0 || isSubset(peopleOf(meeting.id), covering)) {
          hold.held = { from: Math.min(hold.held.from, from), to: Math.max(hold.held.to, to) }
          hold.members.push(meeting.id)
          holdOf.set(holdKey(meeting.id, roomId), hold)
          continue
        }
      }
      const own: RoomHold = { meetingId: meeting.id, roomId, from, to, held: { from, to }, members: [meeting.id] }
      holds.push(own)
      holdOf.set(holdKey(meeting.id, roomId), own)
    }
  for (const hold of holds) {
    const room = margins.get(hold.roomId)
    hold.from = hold.held.from - (room?.setUpMinutes ?? 0)
    hold.to = hold.held.to + (room?.clearAwayMinutes ?? 0)
  }
  return holds
}
