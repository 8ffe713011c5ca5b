import type { MeetingPlan, ScopeItem } from "../schema"

/** How a programme bills the people of a session, in the order in which it lists them. */
export const BILLINGS = ["SPEAKER", "MODERATOR", "CHAIR"] as const
export type Billing = (typeof BILLINGS)[number]

/** `id` is a participation's, or null for words that are linked to nobody, such as 执行主席第一组. */
export type SessionPerson = { readonly id: string | null; readonly name: string; readonly billing: Billing }

export function billingOf({ role, moderator }: Pick<ScopeItem, "role" | "moderator">): Billing | null {
  if (role === "CHAIR") return moderator ? "MODERATOR" : "CHAIR"
  return role === "SPEAK" ? "SPEAKER" : null
}

export const hasSpeaker = ({ scopes, agenda }: Pick<MeetingPlan, "scopes" | "agenda">): boolean =>
  scopes.some(({ role }) => role === "SPEAK") || agenda.some(({ speaker }) => speaker !== "")

/** True for a session whose last speaker has dropped out. */
export const lacksSpeaker = (meeting: MeetingPlan): boolean => meeting.lostSpeaker === true && !hasSpeaker(meeting)

/** The speakers, moderators and chairs of a session, each once. Those who report on agenda items are speakers. */
export function sessionPeople(
  { scopes, chairText, agenda }: Pick<MeetingPlan, "scopes" | "chairText" | "agenda">,
  nameOf: (participationId: string) => string | undefined,
): SessionPerson[] {
  const people = new Map<string, SessionPerson>()
  const add = (id: string | null, name: string | undefined, billing: Billing | null): void => {
    if (name && billing && !people.has(id ?? name)) people.set(id ?? name, { id, name, billing })
  }
  const isChairedByGroup = scopes.some(({ role, kind }) => role === "CHAIR" && kind !== "PERSON" && kind !== "TEXT")
  if (isChairedByGroup) add(null, chairText, "CHAIR")
  for (const item of scopes) {
    if (isChairedByGroup && billingOf(item) === "CHAIR") continue
    if (item.participationId) add(item.participationId, nameOf(item.participationId), billingOf(item))
    else if (item.kind === "TEXT") add(null, item.ref, billingOf(item))
  }
  for (const id of agenda.flatMap(({ reporterIds = [] }) => reporterIds)) add(id, nameOf(id), "SPEAKER")
  return BILLINGS.flatMap((billing) => [...people.values()].filter((person) => person.billing === billing))
}
