import type { Alternative } from "@/lib/schedule/conflicts/rules/alternatives"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import type { Placement } from "./board-geometry"

/** The new place of the meeting with this alternative; null when it has no time. */
export function placementOf(alternative: Alternative, prepared: Prepared): Placement | null {
  const meeting = prepared.meetings.get(alternative.meetingId)
  if (!meeting || meeting.from === null || meeting.to === null) return null
  if (alternative.kind === "time")
    return {
      meetingId: meeting.id,
      roomId: meeting.roomId,
      from: alternative.from,
      to: alternative.to,
      alone: !alternative.slot,
    }
  return {
    meetingId: meeting.id,
    roomId: alternative.roomId,
    from: meeting.from + alternative.wait,
    to: meeting.to + alternative.wait,
    alone: true,
  }
}
