import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { HeardValue } from "@/lib/core/notices/schema/heard"
import type { Occasion } from "@/lib/core/presence/rules/scope"
import { fromMinutes } from "@/lib/kernel/interval"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { meetingKeyOf } from "./plan-facts"

/** Each meeting from which `plan` excuses somebody and `other` does not, with that person. */
const absencesOnlyIn = (plan: PlanSnapshot, other: PlanSnapshot): { id: string; meetingId: string }[] =>
  plan.meetings.flatMap(({ id: meetingId, away = [] }) => {
    const inBoth = new Set(
      other.meetings.find(({ id }) => id === meetingId)?.away?.map(({ participationId }) => participationId),
    )
    return away.flatMap(({ participationId: id }) => (inBoth.has(id) ? [] : { id, meetingId }))
  })

/** The people whom `plan` excuses from a meeting and `other` does not. */
export const awayOnlyIn = (plan: PlanSnapshot, other: PlanSnapshot): Set<string> =>
  new Set(absencesOnlyIn(plan, other).map(({ id }) => id))

/** The `HeardFact` part that lists the versions of a fact which somebody may have believed when version `number` excused them. */
export const beforeLeavePart = (number: number): string => `before leave ${number}`

/** The `HeardFact` part that has, by meeting, the version of which somebody was told at their return, before any version published it. */
export const AT_RETURN_PART = "at return"

/** That version, unless they have been told of one since: `lastTold`. */
export function findVersionAtReturn(
  notes: readonly HeardValue[],
  meetingId: string,
  lastTold: number,
): number | undefined {
  const note = notes.find(({ part, key }) => part === AT_RETURN_PART && key === meetingKeyOf(meetingId))
  return typeof note?.value === "number" && note.value >= lastTold ? note.value : undefined
}

/** The plan in which somebody is no longer excused from the meetings to which they come after all. */
export const withReturns = (plan: PlanSnapshot, id: string, comes: (occasion: Occasion) => boolean): PlanSnapshot => ({
  ...plan,
  meetings: plan.meetings.map((meeting) =>
    comes({ meetingId: meeting.id, startsAt: meeting.startsAt ? new Date(meeting.startsAt) : null })
      ? { ...meeting, away: meeting.away?.filter(({ participationId }) => participationId !== id) }
      : meeting,
  ),
})

/** What leave has to cover to take a ride or a meal away: its meeting, or else its own time. */
export function occasionForLeave({ at, meetingId }: Arrangement, plan: PlanSnapshot): Occasion {
  const start = plan.meetings.find(({ id }) => id === meetingId)?.startsAt
  const startsAt = start ? new Date(start) : fromMinutes(at)
  return meetingId ? { meetingId, startsAt } : startsAt
}
