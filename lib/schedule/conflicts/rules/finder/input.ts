import { peopleOfItem } from "@/lib/core/meetings/rules/resolve"
import type { RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import { addUnlisted } from "@/lib/core/meetings/rules/unlisted"
import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import type { Interval } from "@/lib/kernel/interval"
import { expectedPeople, roomsOf, seatsIn } from "../fit"
import { MEAL, mealRole } from "../meals/windows"
import { isOpenIn } from "../open"
import type { Prepared } from "../prepare"

/** What a room and a time are wanted for. People are sorted roster numbers; nobody is in both lists. */
export type FinderInput = {
  /** The meeting of the plan; null for something not in the plan yet. */
  meetingId: string | null
  required: Int32Array
  optional: Int32Array
  /** The number of seats needed. */
  expected: number
  /** "" = any layout. */
  layout: string
  /** The equipment needed, in the words used for rooms. */
  equipment: readonly string[]
  /** Its length. */
  minutes: number
  /** Its current room and time; null = none yet. */
  now: (Interval & { roomId: string | null }) | null
  /** Allowed ISO days; none = any. */
  allowedDays: readonly string[]
  /** An ordinary booking: rooms that cannot be booked are excluded. */
  booking: boolean
  /** Times are proposed within these minutes after local midnight. */
  hours: Interval
  /** It is a meal itself, so it takes away nobody's meal. */
  meal: boolean
}

/** Hours of a session day. The presidium may sit until the evening. */
export const SESSION_HOURS: Interval = { from: 7 * 60, to: 21 * 60 }
const USUAL_MINUTES = 60

/**
 * The required and the optional (可不参加) people of a scope, in any role. A person required by one item is required.
 */
function splitPeople(
  scopes: readonly ScopeItem[],
  roster: RosterIndex,
): { required: Int32Array; optional: Int32Array } {
  const marks = new Uint8Array(roster.people.length)
  for (const item of scopes)
    for (const number of peopleOfItem(item, scopes, roster))
      marks[number] = item.optional ? Math.max(1, marks[number] ?? 0) : 2
  const pick = (mark: number): Int32Array => {
    const numbers: number[] = []
    for (let number = 0; number < marks.length; number += 1) if (marks[number] === mark) numbers.push(number)
    return Int32Array.from(numbers)
  }
  return { required: addUnlisted(pick(2), scopes, roster), optional: pick(1) }
}

export const seatsNeeded = (meeting: MeetingPlan, prepared: Prepared): number =>
  Math.max(expectedPeople(meeting, prepared).length, estimateOpenAudience(meeting, prepared))

/** The request of a meeting of the plan, scheduled or not. */
export function inputOfMeeting(meeting: MeetingPlan, prepared: Prepared, hours: Interval = SESSION_HOURS): FinderInput {
  const { from, to, roomId } = meeting
  const placed = from !== null && to !== null && from < to
  return {
    meetingId: meeting.id,
    ...splitPeople(meeting.scopes, prepared.roster),
    expected: seatsNeeded(meeting, prepared),
    layout: meeting.layout,
    equipment: meeting.equipment ?? [],
    minutes: placed ? to - from : (meeting.minutes ?? USUAL_MINUTES),
    now: placed ? { from, to, roomId } : null,
    allowedDays: meeting.allowedDays ?? [],
    booking: false,
    hours,
    meal: mealRole(meeting) === MEAL,
  }
}

/** A request for something not in the plan: a number of people, or participation ids (unknown ones are ignored). */
export function adHocInput(
  asked: {
    minutes: number
    people?: number
    required?: readonly string[]
    optional?: readonly string[]
    layout?: string
    equipment?: readonly string[]
    booking?: boolean
    hours?: Interval
  },
  roster: RosterIndex,
): FinderInput {
  const required = new Set((asked.required ?? []).flatMap((id) => roster.numberOf.get(id) ?? []))
  const optional = (asked.optional ?? []).flatMap((id) => roster.numberOf.get(id) ?? [])
  const extra = new Set(optional.filter((number) => !required.has(number)))
  return {
    meetingId: null,
    required: Int32Array.from(required).sort(),
    optional: Int32Array.from(extra).sort(),
    expected: Math.max(asked.people ?? 0, required.size + extra.size),
    layout: asked.layout ?? "",
    equipment: asked.equipment ?? [],
    minutes: asked.minutes,
    now: null,
    allowedDays: [],
    booking: asked.booking ?? false,
    hours: asked.hours ?? SESSION_HOURS,
    meal: false,
  }
}

/** Nobody is assigned to an open session, so it is assumed to fill the room that the organiser chose. Zero for any other meeting. */
export function estimateOpenAudience(meeting: MeetingPlan | undefined, prepared: Prepared): number {
  if (!meeting || !isOpenIn(prepared.plan, meeting)) return 0
  return Math.min(prepared.plan.participants.length, seatsIn(roomsOf(meeting, prepared), meeting.layout))
}
