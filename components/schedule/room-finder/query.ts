import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { impliedEndDay } from "@/lib/kernel/clock-change"
import { fromMinutes, type Interval, interval, toMinutes } from "@/lib/kernel/interval"
import { dayOf, instantOf, timeOf } from "@/lib/kernel/zoned"
import { adHocInput, type FinderInput, inputOfMeeting } from "@/lib/schedule/conflicts/rules/finder/input"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"

/** The values of the search fields. */
export type Query = {
  day: string
  from: string
  to: string
  people: string
  layout: string
  equipment: readonly string[]
}

/** A day of the plan with its label. */
export type FinderDay = { iso: string; label: string; from: number; to: number }

export function queryOf(input: FinderInput, slot: Interval, zone: string): Query {
  return {
    day: dayOf(fromMinutes(slot.from), zone),
    from: timeOf(fromMinutes(slot.from), zone),
    to: timeOf(fromMinutes(slot.to), zone),
    people: input.expected > 0 ? String(input.expected) : "",
    layout: input.layout,
    equipment: input.equipment,
  }
}

/** The time in the fields. An end before the start is on the next day. Null = no time. */
export function slotOfQuery({ day, from, to }: Query, zone: string): Interval | null {
  const start = instantOf(day, from, zone)
  const end = instantOf(impliedEndDay({ day, from, to }), to, zone)
  if (!start || !end) return null
  return interval(toMinutes(start), toMinutes(end))
}

/** The request of the meeting (or an empty one), with the values of the fields. */
export function askOfQuery(
  meeting: MeetingPlan | null,
  query: Query,
  minutes: number,
  prepared: Prepared,
): FinderInput {
  const own = meeting ? inputOfMeeting(meeting, prepared) : adHocInput({ minutes }, prepared.roster)
  const people = Number(query.people)
  return {
    ...own,
    minutes,
    expected: Number.isInteger(people) && people > 0 ? people : own.expected,
    layout: query.layout,
    equipment: query.equipment,
  }
}
