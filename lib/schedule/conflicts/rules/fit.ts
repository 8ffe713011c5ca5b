import { SEATED_ROLES } from "@/lib/core/meetings/rules/needs-seat"
import { isOnlineOnly, isOnSite } from "@/lib/core/meetings/rules/remote"
import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import { roomIdsOf, roomToApprove } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPause, kindRules } from "@/lib/core/meetings/schema/kinds"
import { isAssumedLayout } from "@/lib/core/venues/rules/assumed-layout"
import type { RoomDto } from "@/lib/core/venues/schema"
import { pickJoinDetails } from "@/lib/kernel/joining/details"
import type { Confirmation, Finding } from "../schema"
import { dayOff } from "./day-off"
import { missingEquipment } from "./equipment"
import { makeFinding } from "./make-finding"
import { isOpenIn } from "./open"
import { closedMinutes } from "./opening"
import { idsOf, type Prepared } from "./prepare"

/** Those who need a seat if the meeting is in a room. */
export function expectedPeople(meeting: MeetingPlan, { roster }: Prepared): Int32Array {
  const inRoom = { ...pickJoinDetails(meeting), kind: meeting.kind, roomId: "any" }
  const all = resolveNumbers(meeting.scopes, roster, SEATED_ROLES)
  return isOnSite(inRoom, { attendsOnline: true })
    ? all
    : all.filter((number) => isOnSite(inRoom, roster.people[number]))
}

/** The seats in the requested layout, or in the room's usual one if none or an unknown one was requested. */
export function seatsOf(room: RoomDto, layout: string): { layout: string; capacity: number } {
  const wanted = room.layouts.find((setup) => setup.layout === layout) ?? room.layouts[0]
  return wanted ?? { layout, capacity: room.capacity }
}

/** The rooms of a meeting, the main one first. */
export const roomsOf = (meeting: MeetingPlan, { rooms }: Pick<Prepared, "rooms">): RoomDto[] =>
  roomIdsOf(meeting).flatMap((id) => rooms.get(id) ?? [])

/** The seats of rooms that are used together. 0 = unknown, because one of them has no capacity. */
export function seatsIn(rooms: readonly RoomDto[], layout: string): number {
  const seats = rooms.map((room) => seatsOf(room, layout).capacity)
  return seats.includes(0) ? 0 : seats.reduce((sum, capacity) => sum + capacity, 0)
}

/** What is missing for the approval of a room; null = approved for exactly this room and time. */
export function confirmationLack(
  meeting: MeetingPlan,
  confirmations: readonly Confirmation[],
  roomId: string | null,
): "none" | "requested" | "declined" | "lapsed" | null {
  const ofMeeting = confirmations.filter((confirmation) => confirmation.meetingId === meeting.id)
  const exact = ofMeeting.find(
    (confirmation) =>
      confirmation.roomId === roomId && confirmation.from === meeting.from && confirmation.to === meeting.to,
  )
  if (!exact) return ofMeeting.length > 0 ? "lapsed" : "none"
  if (exact.status === "CONFIRMED") return null
  return exact.status === "REQUESTED" ? "requested" : "declined"
}

/** The rooms share their seats and equipment. Each has its own opening hours and its own keeper. */
function roomFindings(
  meeting: MeetingPlan,
  main: RoomDto,
  rooms: readonly RoomDto[],
  people: Int32Array,
  prepared: Prepared,
): Finding[] {
  const from = meeting.from as number
  const to = meeting.to as number
  const when = { a: meeting.id, from, to, minutes: to - from }
  const found: Finding[] = []
  const { layout } = seatsOf(main, meeting.layout)
  const capacity = seatsIn(rooms, meeting.layout)
  // Without a capacity nothing is known about the size. A guessed one gives way to a meal's own tables, whose chairs seating checks.
  const hasOwnTables = kindRules(meeting.kind).meal === "isMeal" && !meeting.freeSeating
  if (capacity > 0 && !(hasOwnTables && isAssumedLayout(layout)) && people.length > capacity) {
    const data = { kind: "room_too_small", roomId: main.id, layout, capacity, expected: people.length } as const
    found.push(makeFinding(data, { ...when, people: idsOf(people, prepared.roster) }, prepared))
  }
  const missing = missingEquipment(
    rooms.flatMap(({ equipment }) => equipment),
    meeting.equipment ?? [],
  )
  if (missing.length > 0)
    found.push(makeFinding({ kind: "equipment_missing", roomId: main.id, missing }, when, prepared))
  const asked = roomToApprove(rooms)
  for (const room of rooms) {
    const { id: roomId, opensAt, closesAt } = room
    const about = { ...when, tag: room === main ? undefined : roomId }
    const minutes = closedMinutes(from, to, opensAt, closesAt, prepared.plan.zone)
    if (minutes > 0)
      found.push(makeFinding({ kind: "room_closed", roomId, opensAt, closesAt }, { ...about, minutes }, prepared))
    if (!room.needsApproval || (room !== asked && room.keeperId === asked?.keeperId)) continue
    const status = room === asked ? confirmationLack(meeting, prepared.plan.confirmations ?? [], roomId) : "none"
    if (status !== null) found.push(makeFinding({ kind: "room_unconfirmed", roomId, status }, about, prepared))
  }
  return found
}

/** A break, or a meal without assigned seats, at an event with open sessions. */
const needsNoRoom = (meeting: MeetingPlan, { plan }: Prepared): boolean =>
  Boolean(
    plan.settings?.hasOpenSessions && isPause(meeting) && (meeting.freeSeating || !kindRules(meeting.kind).seated),
  )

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
  const rooms = roomsOf(meeting, prepared)
  const [room] = rooms
  const found = room
    ? roomFindings(meeting, room, rooms, people, prepared)
    : isOnlineOnly(meeting) || needsNoRoom(meeting, prepared)
      ? []
      : [makeFinding({ kind: "no_room" }, when, prepared)]
  const off = dayOff(when.from, when.to, rooms.find(({ openDays }) => openDays === "WORKDAYS") ?? null, prepared.plan)
  if (off) found.push(makeFinding(off, when, prepared))
  const attend = meeting.scopes.filter((item) => item.role === "ATTEND")
  const words = attend.filter((item) => item.kind === "TEXT").map((item) => item.ref)
  if ((attend.length === 0 && !isOpenIn(prepared.plan, meeting)) || words.length > 0)
    found.push(makeFinding({ kind: "people_unknown", words }, when, prepared))
  return found
}

export const fitFindings = (prepared: Prepared): Finding[] =>
  prepared.slots.flatMap(({ meeting }) => (meeting ? fitOf(meeting, prepared) : []))
