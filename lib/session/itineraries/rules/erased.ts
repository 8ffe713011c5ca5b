import type { PlanSnapshot, SnapshotMeeting } from "../schema"
import { amongListed } from "./closed"

export type PlanExcerpt = Pick<PlanSnapshot, "people" | "meetings" | "seating">

/** The roles and seats that these people have in a plan's meetings. Those without a role are left out. */
export function partAbout(plan: PlanExcerpt, people: PlanSnapshot["people"]): PlanExcerpt {
  const wanted = new Set(people.map(({ id }) => id))
  const meetings = plan.meetings.map((meeting) => amongListed(meeting, wanted))
  const ids = new Set(meetings.flatMap(({ attend, chair, speak, serve }) => [...attend, ...chair, ...speak, ...serve]))
  const seating = plan.seating
    .filter(({ meetingId }) => meetings.some(({ id }) => id === meetingId))
    .map((chart) => ({ ...chart, seats: chart.seats.filter(({ participationId }) => ids.has(participationId)) }))
  return { people: people.filter(({ id }) => ids.has(id)), meetings, seating }
}

/** The plan with the erased people whom it has lost. It is for reading, and must not be published: their rows are gone. */
export function withErased(plan: PlanSnapshot, erased: PlanExcerpt | null): PlanSnapshot {
  if (!erased) return plan
  const listed = new Set(plan.people.map(({ id }) => id))
  const lost = partAbout(
    erased,
    erased.people.filter(({ id }) => !listed.has(id)),
  )
  const meetings = plan.meetings.map((meeting): SnapshotMeeting => {
    const old = lost.meetings.find(({ id }) => id === meeting.id)
    const both = (list: "attend" | "chair" | "speak" | "serve"): string[] => [...meeting[list], ...(old?.[list] ?? [])]
    return { ...meeting, attend: both("attend"), chair: both("chair"), speak: both("speak"), serve: both("serve") }
  })
  const seating = plan.seating.map((chart) => {
    const old = lost.seating.find(({ meetingId, hallId }) => meetingId === chart.meetingId && hallId === chart.hallId)
    const taken = new Set(chart.seats.map(({ seatId }) => seatId))
    return { ...chart, seats: [...chart.seats, ...(old?.seats ?? []).filter(({ seatId }) => !taken.has(seatId))] }
  })
  return { ...plan, people: [...plan.people, ...lost.people], meetings, seating }
}
