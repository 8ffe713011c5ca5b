import { type Assembly, traitsOf } from "@/lib/core/events/rules/assembly"
import { proposeFreeSeating, proposeOpensEvent } from "@/lib/core/meetings/rules/propose"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { kindOfTitle } from "@/lib/core/meetings/schema/kinds"
import { formTime } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { type JoinDetails, pickJoinDetails } from "@/lib/kernel/joining/details"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { Placement } from "../board-geometry"

/** The values of a meeting's form. `day` "": unscheduled. `endDay` "": ends on the same day. */
export type MeetingFields = JoinDetails & {
  code: string
  title: string
  kind: string
  parentId: string
  day: string
  from: string
  to: string
  endDay: string
  roomId: string
  otherRoomIds: string[]
  layout: string
  description: string
  track: string
  freeSeating: boolean
  opensEvent: boolean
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
    otherRoomIds: [...(meeting?.otherRoomIds ?? [])],
    ...pickJoinDetails(meeting),
    layout: meeting?.layout ?? "",
    description: meeting?.description ?? "",
    track: meeting?.track ?? "",
    freeSeating: meeting?.freeSeating ?? false,
    opensEvent: meeting?.opensEvent ?? false,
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

/** The fields of a new session with the kind, the seating and the mark of the opening that its title suggests, unless the user has `chosen` them. */
export function withProposals(fields: MeetingFields, chosen: ReadonlySet<string>, assembly: Assembly): MeetingFields {
  const kind = chosen.has("kind") ? fields.kind : kindOfTitle(fields.title, traitsOf(assembly))
  const session = { title: fields.title, kind, from: null, to: null }
  return {
    ...fields,
    kind,
    freeSeating: chosen.has("freeSeating") ? fields.freeSeating : proposeFreeSeating(session),
    opensEvent: chosen.has("opensEvent") ? fields.opensEvent : proposeOpensEvent(session),
  }
}
