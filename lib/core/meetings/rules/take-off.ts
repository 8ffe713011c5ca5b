import type { Participant } from "@/lib/core/people/schema"
import type { MeetingPlan, ScopeItem } from "../schema"
import { NAMED_ROLES, withoutName } from "./named-roles"
import { handedOn } from "./stand-ins"

/** True for an item that names somebody as a speaker or a chair. */
export const isBilled = ({ role }: ScopeItem): boolean => NAMED_ROLES.some((named) => named === role)

/** The session without its mentions of a person, by id and in words. A `successor` speaks, chairs and reports in their place. */
export function withoutPerson(
  meeting: MeetingPlan,
  person: Participant,
  successor: Participant | null,
  people: readonly Participant[],
): MeetingPlan {
  const isOwn = ({ participationId }: ScopeItem): boolean => participationId === person.id
  const hasRole = (role: ScopeItem["role"], id: string): boolean =>
    meeting.scopes.some((item) => item.role === role && item.participationId === id)
  const handOn = (text: string): string =>
    successor
      ? handedOn(text, { from: person, to: successor, was: undefined }, people)
      : withoutName(text, person, people)
  const scopes = meeting.scopes.flatMap((item): ScopeItem[] => {
    if (!isOwn(item)) return [item]
    if (!successor || !isBilled(item) || hasRole(item.role, successor.id)) return []
    return [{ ...item, ref: "", participationId: successor.id }]
  })
  const agenda = meeting.agenda.map(({ reporterIds = [], attendeeIds = [], ...item }) => ({
    ...item,
    speaker: reporterIds.length === 0 || reporterIds.includes(person.id) ? handOn(item.speaker) : item.speaker,
    reporterIds: [...new Set(reporterIds.flatMap((id) => (id === person.id ? (successor?.id ?? []) : id)))],
    attendeeIds: attendeeIds.filter((id) => id !== person.id),
  }))
  return {
    ...meeting,
    scopes,
    agenda,
    scopeText: hasRole("ATTEND", person.id) ? withoutName(meeting.scopeText, person, people) : meeting.scopeText,
    chairText: hasRole("CHAIR", person.id) ? handOn(meeting.chairText) : meeting.chairText,
  }
}
