import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { formTime } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { Placement } from "./board-geometry"

/** The address of this move as a late change. Null for a first placement or the loss of a room, which only the draft takes. */
export function lateChangeAddress(
  meeting: MeetingPlan,
  { from, to, roomId }: Placement,
  withOthers: boolean,
  zone: string,
): string | null {
  if (meeting.from === null || (meeting.roomId && !roomId)) return null
  const search = new URLSearchParams({
    what: "time",
    meetingId: meeting.id,
    day: dayOf(fromMinutes(from), zone),
    from: formTime(fromMinutes(from), zone),
    minutes: String(to - from),
    roomId: roomId ?? "",
  })
  if (!withOthers) search.set("alone", "yes")
  return `/events/${meeting.eventId}/change?${search}`
}
