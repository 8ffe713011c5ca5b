import type { PlanSnapshot } from "../schema"

/** The plan as far as it concerns these people, those whom they stand in for and those with whom they share a stage, so that further work does not grow with the event. */
export function narrowedTo(plan: PlanSnapshot, participationIds: readonly string[]): PlanSnapshot {
  const ids = new Set(participationIds)
  for (const { away = [] } of plan.meetings)
    for (const { participationId, substituteId } of away)
      if (substituteId && ids.has(substituteId)) ids.add(participationId)
  const onStage = plan.meetings.map(({ chair, speak }) => [...chair, ...speak])
  for (const id of onStage.filter((partners) => partners.some((id) => ids.has(id))).flat()) ids.add(id)
  const own = (listed: readonly string[] = []): string[] => listed.filter((id) => ids.has(id))
  return {
    ...plan,
    people: plan.people.filter(({ id }) => ids.has(id)),
    meetings: plan.meetings.map((meeting) => ({
      ...meeting,
      attend: own(meeting.attend),
      notOpenTo: own(meeting.notOpenTo),
      live: meeting.live && { ...meeting.live, signedUp: own(meeting.live.signedUp) },
    })),
    seating: plan.seating.map((chart) => ({
      ...chart,
      seats: chart.seats.filter(({ participationId }) => ids.has(participationId)),
    })),
  }
}
