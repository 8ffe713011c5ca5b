import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { type Presence, whoComes } from "@/lib/core/presence/rules/at-meeting"
import { fromMinutes } from "@/lib/kernel/interval"

export type ExpectedPeople = {
  readonly event: Pick<EventHead, "startsOn" | "endsOn" | "zone">
  readonly participants: readonly Pick<Participant, "id" | "name" | "groupName" | "standsForId">[]
  readonly meetings: readonly Pick<MeetingPlan, "id" | "from" | "cancelled">[]
  readonly presence: Presence
}
/** Participation ids by ISO day. */
export type PeopleByDay = ReadonlyMap<string, ReadonlySet<string>>
/** One register: who was checked in, and who had to be. */
export type KeptRegister = {
  readonly day: string
  readonly meetingId: string
  readonly startsAt: Date
  readonly came: readonly string[]
  readonly due: readonly string[]
}
/** A meeting with check-ins that is not closed. Who had to be there is settled only then, so they do not count yet. */
export type OpenRegister = { readonly meetingId: string; readonly title: string }

const NOON = 12 * 60

/** Who is expected on each day of the event: all but those who are away for the whole of it, with their substitutes. */
export function plannedDays({ event, participants, meetings, presence }: ExpectedPeople): PeopleByDay {
  const listed = participants.filter(({ standsForId }) => !standsForId).map(({ id }) => id)
  const asking = listed.filter((id) => presence.has(id))
  const sure = listed.filter((id) => !presence.has(id))
  return new Map(
    eventDays(event).map(({ iso, from, to }) => {
      const ofDay = meetings.filter((meeting) => meeting.from !== null && from <= meeting.from && meeting.from < to)
      const taking = ofDay.filter(({ cancelled }) => !cancelled)
      const occasions = taking.length > 0 ? taking : [{ id: "", from: from + NOON }]
      const coming = occasions.flatMap(({ id: meetingId, from: start }) =>
        whoComes(asking, presence, { meetingId, startsAt: fromMinutes(start ?? from) }),
      )
      return [iso, new Set([...sure, ...coming])]
    }),
  )
}

/** Who was checked in on each day. */
export function attendedDays(registers: readonly KeptRegister[]): PeopleByDay {
  const days = new Map<string, Set<string>>()
  for (const { day, came } of registers) days.set(day, new Set([...(days.get(day) ?? []), ...came]))
  return days
}

/** Who was really there on each day. Where nobody kept a register of somebody on that day, as of the staff, the plan counts. */
export function realDays(planned: PeopleByDay, registers: readonly KeptRegister[]): PeopleByDay {
  const attended = attendedDays(registers)
  return new Map(
    [...planned].map(([day, expected]) => {
      const due = new Set(registers.filter((register) => register.day === day).flatMap((register) => register.due))
      const assumed = [...expected].filter((id) => !due.has(id))
      return [day, new Set([...assumed, ...(attended.get(day) ?? [])])]
    }),
  )
}

/** Who had to be at a meeting, without leave from it, and does not count for its day. */
export const uncheckedIn = (
  registers: readonly KeptRegister[],
  real: PeopleByDay,
  presence: Presence,
): ReadonlySet<string> =>
  new Set(
    registers.flatMap(({ day, due, meetingId, startsAt }) =>
      whoComes(due, presence, { meetingId, startsAt }).filter((id) => real.get(day)?.has(id) === false),
    ),
  )

export const daysOfPerson = (days: PeopleByDay, id: string): number =>
  [...days.values()].filter((people) => people.has(id)).length

export const headsOf = (days: PeopleByDay): { people: number; personDays: number } => ({
  people: new Set([...days.values()].flatMap((people) => [...people])).size,
  personDays: [...days.values()].reduce((sum, { size }) => sum + size, 0),
})
