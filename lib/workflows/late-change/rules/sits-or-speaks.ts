import { mentions } from "@/lib/core/meetings/rules/named-roles"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** Whether somebody's absence from a meeting leaves a seat or a role to arrange. */
export function sitsOrSpeaks(plan: PlanSnapshot, meeting: PlanSnapshot["meetings"][number], id: string): boolean {
  const seats = plan.seating.find(({ meetingId }) => meetingId === meeting.id)?.seats ?? []
  const name = plan.people.find((person) => person.id === id)?.name ?? ""
  const texts = [meeting.chairText, ...meeting.agenda.map(({ speaker }) => speaker)]
  return (
    [...meeting.chair, ...meeting.speak].includes(id) ||
    seats.some(({ participationId }) => participationId === id) ||
    (name !== "" && texts.some((text) => mentions(text, name, plan.people)))
  )
}
