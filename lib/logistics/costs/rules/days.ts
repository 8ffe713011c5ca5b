import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { exclusionAt, type Presence, whoComes } from "@/lib/core/presence/rules/at-meeting"
import { occasionsOfDay } from "@/lib/core/presence/rules/is-here"
import { fromMinutes } from "@/lib/kernel/interval"

export type ExpectedPeople = {
  readonly event: Pick<EventHead, "startsOn" | "endsOn" | "zone">
  readonly participants: readonly Participant[]
  readonly meetings: readonly Pick<MeetingPlan, "id" | "from" | "cancelled" | "scopes">[]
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

/**
 * Who is expected on each day of the event, with their substitutes: those who come to one of their meetings of that day, and those
 * without any unless they are away for the whole of it.
 */
export function plannedDays({ event, participants, meetings, presence }: ExpectedPeople): PeopleByDay {
  const listed = participants.filter(({ standsForId }) => !standsForId).map(({ id }) => id)
  const asking = listed.filter((id) => presence.has(id))
  const sure = listed.filter((id) => !presence.has(id))
  return new Map(
    eventDays(event).map(({ iso, from, to }) => {
      const ofDay = meetings.filter((meeting) => meeting.from !== null && from <= meeting.from && meeting.from < to)
      const taking = ofDay.filter(({ cancelled }) => !cancelled)
      const invited = taking.map(({ scopes }) => resolveScope(scopes, participants))
      const coming = asking.flatMap((id) => {
        const own = taking.filter((_, index) => invited[index]?.has(id))
        const occasions = occasionsOfDay({ from, to }, own.length > 0 ? own : taking)
        return occasions.flatMap((occasion) => whoComes([id], presence, occasion))
      })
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

/** Who had to be at a meeting, and had no leave from it. */
const awaitedAt = ({ due, meetingId, startsAt }: KeptRegister, presence: Presence): string[] =>
  whoComes(due, presence, { meetingId, startsAt })

/** Who was really there on each day: those who were checked in, and those of the plan whom no register of that day awaited. */
export function realDays(planned: PeopleByDay, registers: readonly KeptRegister[], presence: Presence): PeopleByDay {
  const attended = attendedDays(registers)
  return new Map(
    [...planned].map(([day, expected]) => {
      const ofDay = registers.filter((register) => register.day === day)
      const due = new Set(ofDay.flatMap((register) => register.due))
      const awaited = new Set(ofDay.flatMap((register) => awaitedAt(register, presence)))
      const assumed = [...expected].filter((id) => !(due.has(id) && awaited.has(id)))
      return [day, new Set([...assumed, ...(attended.get(day) ?? [])])]
    }),
  )
}

/** Who was awaited at a meeting, and does not count for its day. */
export const uncheckedIn = (
  registers: readonly KeptRegister[],
  real: PeopleByDay,
  presence: Presence,
): ReadonlySet<string> =>
  new Set(
    registers.flatMap((register) =>
      awaitedAt(register, presence).filter((id) => real.get(register.day)?.has(id) === false),
    ),
  )

/** Whether one of somebody's days, paid or not, rests on the plan instead of a closed register. */
export const hasAssumedDay = (
  { event, presence }: ExpectedPeople,
  real: PeopleByDay,
  attended: PeopleByDay,
  id: string,
): boolean =>
  eventDays(event).some(({ iso, from, to }) => {
    if (real.get(iso)?.has(id)) return !attended.get(iso)?.has(id)
    return !attended.has(iso) && [from, to - 1].some((at) => !exclusionAt(presence, id, fromMinutes(at)))
  })

export const daysOfPerson = (days: PeopleByDay, id: string): number =>
  [...days.values()].filter((people) => people.has(id)).length

export const headsOf = (days: PeopleByDay): { people: number; personDays: number } => ({
  people: new Set([...days.values()].flatMap((people) => [...people])).size,
  personDays: [...days.values()].reduce((sum, { size }) => sum + size, 0),
})
