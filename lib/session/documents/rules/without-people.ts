import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** The plan without these participations: their seats are empty, and no meeting expects them. */
export function withoutPeople(plan: PlanSnapshot, gone: ReadonlyMap<string, unknown>): PlanSnapshot {
  if (gone.size === 0) return plan
  const stays = (id: string): boolean => !gone.has(id)
  return {
    ...plan,
    people: plan.people.filter(({ id }) => stays(id)),
    meetings: plan.meetings.map((meeting) => ({
      ...meeting,
      attend: meeting.attend.filter(stays),
      chair: meeting.chair.filter(stays),
      speak: meeting.speak.filter(stays),
      serve: meeting.serve.filter(stays),
      away: meeting.away?.filter(({ participationId }) => stays(participationId)),
    })),
    seating: plan.seating.map((seating) => ({
      ...seating,
      seats: seating.seats.filter(({ participationId }) => stays(participationId)),
    })),
  }
}
