import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import type { Participant } from "../schema"

/**
 * Whoever is taken off a small meeting after its notice keeps their place as an auditor, so that they can be told. They are no
 * auditor, and no list shows them.
 */
export const isTakenOff = (event: Pick<EventHead, "kind">, { category }: Pick<Participant, "category">): boolean =>
  isSmallMeeting(event) && category === "AUDITOR"

/** The same as a filter for participations. */
export const TAKEN_OFF = { category: "AUDITOR", event: { kind: "meeting" } } as const

/** A plan without them. No meeting expects them, and they have no seat. */
export const withoutTakenOff = <Plan extends { readonly people: readonly Participant[] }>(
  event: Pick<EventHead, "kind">,
  plan: Plan,
): Plan =>
  isSmallMeeting(event) ? { ...plan, people: plan.people.filter((person) => !isTakenOff(event, person)) } : plan
