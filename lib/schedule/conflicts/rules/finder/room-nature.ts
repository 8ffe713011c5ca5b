import { otherRoomsOf, withMainRoom } from "@/lib/core/meetings/rules/rooms"
import type { RoomDto } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import { missingEquipment } from "../equipment"
import { seatsIn, seatsOf } from "../fit"
import type { Prepared } from "../prepare"
import type { FinderInput } from "./input"
import type { AgainstReason, ForReason } from "./reasons"
import { type Calendar, closedAt } from "./room-open"
import { type Holder, holderAt, type RoomTimes, roomTimes } from "./room-times"
import { type RoomUse, usageOf } from "./room-use"
import type { Ways } from "./ways"

/** A room as seen by a request, independent of the time: its advantages, its drawbacks and when it is taken. */
export type RoomNature = {
  room: RoomDto
  venue: number
  times: RoomTimes
  /** The rooms that the meeting takes together with this one. */
  others: readonly { room: RoomDto; times: RoomTimes }[]
  /** How well the room's other sessions match the request. */
  use: RoomUse
  layout: string
  capacity: number
  /** The number of meetings of the same people in it. */
  usedBefore: number
  reasons: readonly ForReason[]
  against: readonly AgainstReason[]
  /** How many of `against` are near misses, and how many exclude the room. */
  near: number
  no: number
  /** 0 = the right size, 1 = roomy, 2 = far too large. */
  size: 0 | 1 | 2
  spare: number
  /** Whether the requested layout is available. */
  layoutFits: boolean
}

/** The number of missing seats that still counts as a near miss. */
const nearShort = (expected: number): number => Math.max(2, Math.floor(expected / 10))

/** 0 = the right size, 1 = roomy, 2 = far too large. */
function sizeClass(capacity: number, expected: number): 0 | 1 | 2 {
  if (expected === 0 || capacity <= expected * 2 + 10) return 0
  return capacity <= expected * 5 + 30 ? 1 : 2
}

/** Equal for the same people, and mostly different for others. */
const digestOf = (people: Int32Array): number => people.reduce((sum, number) => (Math.imul(sum, 31) + number) | 0, 1)
const slotsByPeople = oncePer((prepared: Prepared) =>
  groupedBy(prepared.slots, ({ id }) => digestOf(prepared.peopleOf(id))),
)

/** How often exactly the same people meet in each room. */
function stability(input: FinderInput, prepared: Prepared): Map<string, number> {
  const counts = new Map<string, number>()
  const own = input.meetingId === null ? null : prepared.peopleOf(input.meetingId)
  if (!own || own.length === 0) return counts
  for (const { meeting } of slotsByPeople(prepared).get(digestOf(own)) ?? []) {
    if (!meeting || meeting.id === input.meetingId || meeting.roomId === null) continue
    const people = prepared.peopleOf(meeting.id)
    if (people.length !== own.length) continue
    if (people.every((number, i) => number === own[i]))
      counts.set(meeting.roomId, (counts.get(meeting.roomId) ?? 0) + 1)
  }
  return counts
}

function natureOf(
  room: RoomDto,
  others: readonly RoomDto[],
  input: FinderInput,
  used: number,
): Omit<RoomNature, "venue" | "times" | "others" | "use"> {
  const { layout } = seatsOf(room, input.layout)
  const capacity = seatsIn([room, ...others], input.layout)
  const reasons: ForReason[] = []
  const against: AgainstReason[] = []
  let near = 0
  let no = 0
  if (input.now?.roomId === room.id) reasons.push({ code: "here" })
  // Without a capacity nothing is known about the size.
  const short = capacity === 0 ? 0 : input.expected - capacity
  if (short > 0) {
    against.push({ code: "too_small", short, capacity, expected: input.expected })
    if (short <= nearShort(input.expected)) near += 1
    else no += 1
  } else if (capacity > 0) reasons.push({ code: "seats", capacity, expected: input.expected, layout })
  const otherLayout = input.layout !== "" && !room.layouts.some((setup) => setup.layout === input.layout)
  if (otherLayout) {
    against.push({ code: "no_layout", layout: input.layout, instead: layout })
    near += 1
  }
  const missing = missingEquipment(
    [room, ...others].flatMap(({ equipment }) => equipment),
    input.equipment,
  )
  if (missing.length > 0) {
    against.push({ code: "lacks", missing })
    if (missing.length === 1) near += 1
    else no += 1
  } else if (input.equipment.length > 0) reasons.push({ code: "equipment", has: input.equipment })
  if (room.bookable === false && input.booking) {
    against.push({ code: "not_bookable" })
    no += 1
  }
  if (room.needsApproval) against.push({ code: "needs_approval" })
  const size = sizeClass(capacity, input.expected)
  if (size === 2) against.push({ code: "roomy", spare: capacity - input.expected })
  if (used > 0) reasons.push({ code: "used_before", times: used })
  const spare = Math.max(0, -short)
  return { room, layout, capacity, usedBefore: used, reasons, against, near, no, size, spare, layoutFits: !otherLayout }
}

/** The rooms of the plan as seen by a request, in the office's order. */
export function roomNatures(
  input: FinderInput,
  prepared: Prepared,
  ways: Ways,
  rooms = prepared.plan.rooms,
): RoomNature[] {
  const timesOf = roomTimes(input, prepared)
  const used = stability(input, prepared)
  const meeting = prepared.meetings.get(input.meetingId ?? "")
  return rooms.map((room) => {
    const others = meeting
      ? otherRoomsOf(withMainRoom(meeting, room.id)).flatMap((id) => prepared.rooms.get(id) ?? [])
      : []
    return {
      ...natureOf(room, others, input, used.get(room.id) ?? 0),
      venue: ways.numberOf(room.venueId),
      times: timesOf(room.id),
      others: others.map((other) => ({ room: other, times: timesOf(other.id) })),
      use: usageOf(room, meeting, prepared),
    }
  })
}

/** Whoever has the room, or one that goes with it, in [from, to) with set-up and clear-away. */
export function takenBy(nature: RoomNature, from: number, to: number): Holder | undefined {
  for (const { room, times } of [nature, ...nature.others]) {
    const index = holderAt(times, from, to, room.setUpMinutes, room.clearAwayMinutes)
    if (index >= 0) return times.holders[index]
  }
  return undefined
}

/** Why the room, or one that goes with it, is closed at this moment; null = all are open. */
export function closedThen(
  nature: RoomNature,
  { wallFrom, wallTo, calendar }: { wallFrom: number; wallTo: number; calendar: Calendar },
): AgainstReason | null {
  for (const { room } of [nature, ...nature.others]) {
    const closed = closedAt(room, wallFrom, wallTo, calendar)
    if (closed) return closed
  }
  return null
}
