import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { minutesOrNull } from "@/lib/kernel/interval"
import type { PlanSnapshot } from "../schema"

/** The meeting at the time and in the room that people know. One that was never published with a time stays as it is. */
export function atPublishedPlace(meeting: MeetingPlan, plan: PlanSnapshot | undefined): MeetingPlan {
  const {
    startsAt,
    endsAt = null,
    roomId = null,
    otherRoomIds = [],
  } = plan?.meetings.find(({ id }) => id === meeting.id) ?? {}
  if (!startsAt) return meeting
  const from = minutesOrNull(startsAt)
  const to = minutesOrNull(endsAt)
  return from === meeting.from && to === meeting.to && roomsKey({ roomId, otherRoomIds }) === roomsKey(meeting)
    ? meeting
    : { ...meeting, from, to, roomId, otherRoomIds }
}
