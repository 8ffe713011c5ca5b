import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** The people whom `plan` excuses from a meeting and `other` does not. */
export function awayOnlyIn(plan: PlanSnapshot, other: PlanSnapshot): Set<string> {
  const ids = plan.meetings.flatMap(({ id, away = [] }) => {
    const inBoth = new Set(
      other.meetings.find((meeting) => meeting.id === id)?.away?.map(({ participationId }) => participationId),
    )
    return away.map(({ participationId }) => participationId).filter((personId) => !inBoth.has(personId))
  })
  return new Set(ids)
}

/** The `HeardFact` part that lists the versions of a fact which somebody may have believed when version `number` excused them. */
export const beforeLeavePart = (number: number): string => `before leave ${number}`
