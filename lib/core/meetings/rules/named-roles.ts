import type { Participant } from "@/lib/core/people/schema"
import type { MeetingPlan } from "../schema"
import { resolveScope } from "./resolve"

/** The roles for which a meeting names single people. */
export const NAMED_ROLES = ["CHAIR", "SPEAK"] as const
export type NamedRole = (typeof NAMED_ROLES)[number]

type Person = Pick<Participant, "id" | "name">

/** The words in which a meeting says who has the role: its chair, or the speaker of each item of its agenda. */
export const textsOfRole = ({ chairText, agenda }: MeetingPlan, role: NamedRole): string[] =>
  role === "CHAIR" ? [chairText] : agenda.map(({ speaker }) => speaker)

/** The ids of those whom the scope names for the role. */
export const namedFor = ({ scopes }: MeetingPlan, role: NamedRole): string[] =>
  scopes.flatMap((item) => (item.role === role && item.participationId ? item.participationId : []))

/** A text with another name in place of `from`, except where that is part of a longer name of these people: 王伟 in 王伟民. */
export function withName(text: string, from: string, to: string, people: readonly Person[]): string {
  if (!text.includes(from)) return text
  const longer = people.filter(({ name }) => name !== from && name.includes(from))
  return text.replaceAll(from, (found, at: number) =>
    longer.some(({ name }) => text.startsWith(name, at - name.indexOf(from))) ? found : to,
  )
}

export const mentions = (text: string, name: string, people: readonly Person[]): boolean =>
  withName(text, name, "", people) !== text

/** Whether a meeting names the person for the role: in its scope, or in words that cannot mean a namesake instead. */
export function holdsRole(
  meeting: MeetingPlan,
  role: NamedRole,
  person: Person,
  people: readonly Participant[],
): boolean {
  const named = namedFor(meeting, role)
  if (named.includes(person.id)) return true
  if (!textsOfRole(meeting, role).some((text) => mentions(text, person.name, people))) return false
  const namesakes = people.filter(({ id, name }) => name === person.name && id !== person.id)
  if (namesakes.length === 0) return true
  return namesakes.every(({ id }) => !named.includes(id)) && resolveScope(meeting.scopes, people).has(person.id)
}
