import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { Occasion } from "@/lib/core/presence/rules/scope"
import { fromMinutes } from "@/lib/kernel/interval"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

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

/** What leave has to cover to take a ride or a meal away: its meeting, or else its own time. */
export function occasionForLeave({ at, meetingId }: Arrangement, plan: PlanSnapshot): Occasion {
  const start = plan.meetings.find(({ id }) => id === meetingId)?.startsAt
  const startsAt = start ? new Date(start) : fromMinutes(at)
  return meetingId ? { meetingId, startsAt } : startsAt
}
