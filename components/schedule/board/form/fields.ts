import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { formTime } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { Placement } from "../board-geometry"

/** The text values of a meeting's form. `day` "": unscheduled. `endDay` "": ends on the same day. */
export type MeetingFields = {
  code: string
  title: string
  kind: string
  parentId: string
  day: string
  from: string
  to: string
  endDay: string
  roomId: string
  layout: string
  scopeText: string
  chairText: string
  note: string
  dress: string
}

/** The initial values: those of the meeting, or a new one at `place`, or at nine o'clock on `firstDay`. */
export function fieldsOf(
  meeting: MeetingPlan | null,
  place: Omit<Placement, "meetingId"> | null,
  firstDay: string,
  zone: Zone,
): MeetingFields {
  const spot = meeting ?? place
  const day = (minutes: number | null) => (minutes === null ? "" : dayOf(fromMinutes(minutes), zone))
  const clock = (minutes: number | null) => (minutes === null ? "" : formTime(fromMinutes(minutes), zone))
  return {
    code: meeting?.code ?? "",
    title: meeting?.title ?? "",
    kind: meeting?.kind ?? "OTHER",
    parentId: meeting?.parentId ?? "",
    day: spot ? day(spot.from) : firstDay,
    from: spot ? clock(spot.from) : "09:00",
    to: spot ? clock(spot.to) : "10:00",
    endDay: spot && day(spot.to) !== day(spot.from) ? day(spot.to) : "",
    roomId: spot?.roomId ?? "",
    layout: meeting?.layout ?? "",
    scopeText: meeting?.scopeText ?? "",
    chairText: meeting?.chairText ?? "",
    note: meeting?.note ?? "",
    dress: meeting?.dress ?? "",
  }
}

/** The values as the server expects them. Without a day the meeting is unscheduled, whatever the times are. */
export const askOfFields = (fields: MeetingFields) => ({
  ...fields,
  ...(fields.day === "" ? { from: "", to: "", endDay: "" } : {}),
  parentId: fields.parentId || null,
  roomId: fields.roomId || null,
})
