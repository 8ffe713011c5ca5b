import { type RoomHold, roomHolds } from "@/lib/core/meetings/rules/holds"
import { callWindows } from "@/lib/core/meetings/rules/item-calls"
import { isRemote } from "@/lib/core/meetings/rules/remote"
import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import { indexRoster, type RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import { type MeetingTree, meetingTree } from "@/lib/core/meetings/rules/tree"
import { addUnlisted, withUnlisted } from "@/lib/core/meetings/rules/unlisted"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { comingNumbers } from "@/lib/core/presence/rules/meeting-lists"
import { presenceOfPlain } from "@/lib/core/presence/rules/plain"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Interval } from "@/lib/kernel/interval"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import type { ConflictPlan } from "../schema"
import { type Timelines, timelines } from "./timelines"

/** Something that takes people's time: a meeting of the plan, or an outside hold (meeting = null). */
export type Slot = {
  id: string
  /** The title of an outside hold; null for meetings of the plan. */
  outsideTitle: string | null
  meeting: MeetingPlan | null
  from: number
  to: number
  venueId: string | null
  /** Roster numbers of the people who come, sorted. */
  people: Int32Array
  /** Those of them who are optional; null = all are required. */
  optional: ReadonlySet<number> | null
  /** The times of those who come for some agenda items only, by roster number. */
  windows?: ReadonlyMap<number, Interval>
  /** Those of them who join by link, and so are not at its venue. */
  remote?: ReadonlySet<number>
  /** True for a tentative outside hold. */
  tentative: boolean
  /** See `OutsideHold`. */
  serves?: string
  asOf?: number
}

/** The plan, indexed for the rules: slots sorted by start, people by number. */
export type Prepared = {
  plan: ConflictPlan
  roster: RosterIndex
  /** Who does not come. */
  presence: Presence
  tree: MeetingTree
  meetings: ReadonlyMap<string, MeetingPlan>
  rooms: ReadonlyMap<string, RoomDto>
  slots: readonly Slot[]
  /** Start and end of each slot. */
  from: Int32Array
  to: Int32Array
  /** Each person's slots by time; computed on first use. */
  timelines(): Timelines
  /** The position of each meeting in the plan, to order findings that are otherwise equal. */
  order: ReadonlyMap<string, number>
  holds: readonly RoomHold[]
  peopleOf(meetingId: string): Int32Array
}

const NOBODY = new Int32Array(0)

function outsideSlots(plan: ConflictPlan, roster: RosterIndex): Slot[] {
  const holds = plan.outside.filter((hold) => hold.subjectKind === "PERSON")
  if (holds.length === 0) return []
  const numbers = new Map(roster.people.map((person, number) => [person.personId, number]))
  const slots = new Map<string, { slot: Slot; people: number[] }>()
  for (const hold of holds) {
    const number = numbers.get(hold.subjectId)
    if (number === undefined) continue
    const key = `${hold.causeId} ${hold.from} ${hold.to} ${hold.serves ?? ""} ${hold.venueId}`
    const known = slots.get(key)
    if (known) known.people.push(number)
    else {
      const { causeId: id, title: outsideTitle, from, to, venueId, tentative = false } = hold
      const slot: Slot = {
        id,
        outsideTitle,
        meeting: null,
        from,
        to,
        venueId,
        people: NOBODY,
        optional: null,
        tentative,
        serves: hold.serves,
        asOf: hold.asOf,
      }
      slots.set(key, { slot, people: [number] })
    }
  }
  return [...slots.values()].map(({ slot, people }) => ({
    ...slot,
    people: Int32Array.from(new Set(people)).sort(),
  }))
}

/** The people who come to a meeting, and those of them whom no item of its scope requires (null = all are required). */
export function peopleAt(
  meeting: MeetingPlan,
  roster: RosterIndex,
  presence: Presence,
  all: Int32Array = resolveNumbers(meeting.scopes, roster),
): Pick<Slot, "people" | "optional" | "windows"> {
  const people = comingNumbers(all, meeting, roster, presence)
  const calls = Array.from(callWindows(meeting), ([id, span]) => [roster.numberOf.get(id) ?? -1, span] as const)
  const windows = calls.length > 0 ? new Map(calls) : undefined
  if (!meeting.scopes.some((item) => item.optional)) return { people, windows, optional: null }
  const needed = meeting.scopes.filter((item) => !item.optional)
  const required = new Set(comingNumbers(resolveNumbers(needed, roster), meeting, roster, presence))
  return { people, windows, optional: new Set(people.filter((number) => !required.has(number))) }
}

/** A scheduled meeting as a slot. `all`: everybody it is for. */
export function slotOfMeeting(
  meeting: MeetingPlan,
  rooms: ReadonlyMap<string, RoomDto>,
  roster: RosterIndex,
  all: Int32Array,
  presence: Presence,
): Slot {
  const venueId = meeting.roomId === null ? null : (rooms.get(meeting.roomId)?.venueId ?? null)
  const from = meeting.from as number
  const to = meeting.to as number
  const who = peopleAt(meeting, roster, presence, all)
  const people = addUnlisted(who.people, meeting.scopes, roster)
  const remote = canJoinOnline(meeting)
    ? new Set(people.filter((number) => isRemote(meeting, roster.people[number])))
    : undefined
  return { id: meeting.id, outsideTitle: null, meeting, from, to, venueId, ...who, people, remote, tentative: false }
}

export function prepare(plan: ConflictPlan): Prepared {
  const listed = indexRoster(plan.participants)
  const roster = withUnlisted(listed, plan.meetings)
  const rooms = new Map(plan.rooms.map((room) => [room.id, room]))
  const meetings = new Map(plan.meetings.map((meeting) => [meeting.id, meeting]))
  const people = new Map<string, Int32Array>()
  const peopleOf = (id: string): Int32Array => {
    const known = people.get(id)
    if (known) return known
    const meeting = meetings.get(id)
    const numbers = meeting ? resolveNumbers(meeting.scopes, listed) : NOBODY
    people.set(id, numbers)
    return numbers
  }
  const presence = presenceOfPlain(plan.said ?? [])
  const slots = outsideSlots(plan, roster)
  for (const meeting of plan.meetings) {
    if (meeting.cancelled || meeting.from === null || meeting.to === null || meeting.from >= meeting.to) continue
    slots.push(slotOfMeeting(meeting, rooms, roster, peopleOf(meeting.id), presence))
  }
  slots.sort((a, b) => a.from - b.from || a.to - b.to)
  const tree = meetingTree(plan.meetings)
  const holds = roomHolds(plan.meetings, plan.rooms, peopleOf)
  const from = Int32Array.from(slots, (slot) => slot.from)
  const to = Int32Array.from(slots, (slot) => slot.to)
  let lines: Timelines | null = null
  const linesOf = (): Timelines => {
    lines ??= timelines(
      slots.map((slot) => slot.people),
      to,
      roster.people.length,
    )
    return lines
  }
  const order = new Map(plan.meetings.map((meeting, place) => [meeting.id, place]))
  return { plan, roster, presence, tree, meetings, rooms, slots, from, to, timelines: linesOf, order, holds, peopleOf }
}

/** The participation ids of roster numbers. */
export const idsOf = (numbers: Iterable<number>, roster: RosterIndex): string[] =>
  Array.from(numbers, (number) => roster.people[number]?.id ?? "").filter((id) => id !== "")
