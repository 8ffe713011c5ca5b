import { mentions } from "@/lib/core/meetings/rules/named-roles"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

type Meeting = PlanSnapshot["meetings"][number]

/** Whether somebody chairs a meeting or speaks at it, also where only its text names them. */
export function chairsOrSpeaks(plan: PlanSnapshot, meeting: Meeting, id: string): boolean {
  const name = plan.people.find((person) => person.id === id)?.name ?? ""
  const texts = [meeting.chairText, ...meeting.agenda.map(({ speaker }) => speaker)]
  return (
    [...meeting.chair, ...meeting.speak, ...meeting.agenda.flatMap(({ reporterIds = [] }) => reporterIds)].includes(
      id,
    ) ||
    (name !== "" && texts.some((text) => mentions(text, name, plan.people)))
  )
}

/** Whether somebody's absence from a meeting leaves a seat or a role to arrange. */
export function sitsOrSpeaks(plan: PlanSnapshot, meeting: Meeting, id: string): boolean {
  const seats = plan.seating.find(({ meetingId }) => meetingId === meeting.id)?.seats ?? []
  return seats.some(({ participationId }) => participationId === id) || chairsOrSpeaks(plan, meeting, id)
}
