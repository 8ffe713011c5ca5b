import { SEATED_ROLES } from "@/lib/core/meetings/rules/needs-seat"
import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Confirmation, Finding } from "../schema"
import { dayOff } from "./day-off"
import { missingEquipment } from "./equipment"
import { makeFinding } from "./make-finding"
import { isOpenIn } from "./open"
import { closedMinutes } from "./opening"
import { idsOf, type Prepared } from "./prepare"

export const expectedPeople = (meeting: MeetingPlan, prepared: Prepared): Int32Array =>
  resolveNumbers(meeting.scopes, prepared.roster, SEATED_ROLES)

/** The seats in the requested layout, or in the room's usual one if none or an unknown one was requested. */
export function seatsOf(room: RoomDto, layout: string): { layout: string; capacity: number } {
  const wanted = room.layouts.find((setup) => setup.layout === layout) ?? room.layouts[0]
  return wanted ?? { layout, capacity: room.capacity }
}

/** What is missing for the approval of a room; null = approved for exactly this room and time. */
export function confirmationLack(
  meeting: MeetingPlan,
  confirmations: readonly Confirmation[],
): "none" | "requested" | "declined" | "lapsed" | null {
  const ofMeeting = confirmations.filter((confirmation) => confirmation.meetingId === meeting.id)
  const exact = ofMeeting.find(
    (confirmation) =>
      confirmation.roomId === meeting.roomId && confirmation.from === meeting.from && confirmation.to === meeting.to,
  )
  if (!exact) return ofMeeting.length > 0 ? "lapsed" : "none"
  if (exact.status === "CONFIRMED") return null
  return exact.status === "REQUESTED" ? "requested" : "declined"
}

function roomFindings(meeting: MeetingPlan, room: RoomDto, people: Int32Array, prepared: Prepared): Finding[] {
  const from = meeting.from as number
  const to = meeting.to as number
  const when = { a: meeting.id, from, to, minutes: to - from }
  const { id: roomId, opensAt, closesAt } = room
  const found: Finding[] = []
  const { layout, capacity } = seatsOf(room, meeting.layout)
  // Without a capacity nothing is known about the size.
  if (capacity > 0 && people.length > capacity) {
    const data = { kind: "room_too_small", roomId, layout, capacity, expected: people.length } as const
    found.push(makeFinding(data, { ...when, people: idsOf(people, prepared.roster) }, prepared))
  }
  const minutes = closedMinutes(from, to, opensAt, closesAt, prepared.plan.zone)
  if (minutes > 0)
    found.push(makeFinding({ kind: "room_closed", roomId, opensAt, closesAt }, { ...when, minutes }, prepared))
  const missing = missingEquipment(room.equipment, meeting.equipment ?? [])
  if (missing.length > 0) found.push(makeFinding({ kind: "equipment_missing", roomId, missing }, when, prepared))
  const status = room.needsApproval ? confirmationLack(meeting, prepared.plan.confirmations ?? []) : null
  if (status !== null) found.push(makeFinding({ kind: "room_unconfirmed", roomId, status }, when, prepared))
  return found
}

/**
 * Findings about a meeting's own room, day and people: room too small, closed, without equipment or approval, day off,
 * no room, people unknown. `people`: those who need a seat.
 */
export function fitOf(
  meeting: MeetingPlan,
  prepared: Prepared,
  people: Int32Array = expectedPeople(meeting, prepared),
): Finding[] {
  if (meeting.from === null || meeting.to === null) return []
  const when = { a: meeting.id, from: meeting.from, to: meeting.to, minutes: meeting.to - meeting.from }
  const room = meeting.roomId === null ? undefined : prepared.rooms.get(meeting.roomId)
  const found = room
    ? roomFindings(meeting, room, people, prepared)
    : [makeFinding({ kind: "no_room" }, when, prepared)]
  const off = dayOff(when.from, when.to, room ?? null, prepared.plan)
  if (off) found.push(makeFinding(off, when, prepared))
  const attend = meeting.scopes.filter((item) => item.role === "ATTEND")
  const words = attend.filter((item) => item.kind === "TEXT").map((item) => item.ref)
  if ((attend.length === 0 && !isOpenIn(prepared.plan, meeting)) || words.length > 0)
    found.push(makeFinding({ kind: "people_unknown", words }, when, prepared))
  return found
}

export const fitFindings = (prepared: Prepared): Finding[] =>
  prepared.slots.flatMap(({ meeting }) => (meeting ? fitOf(meeting, prepared) : []))
