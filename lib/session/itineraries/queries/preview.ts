import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayReadVersions } from "../policy"
import { itinerariesOf } from "../rules/itineraries"
import { typicalAttendee } from "../rules/typical-attendee"
import { withPresence } from "../rules/with-presence"
import type { ItineraryEntry, PlanSnapshot } from "../schema"
import { draftPlan } from "./draft-plan"
import { latestPublished } from "./versions"

/** `number`: the published version, or null for the draft. `person` is undefined while the plan has nobody. */
type ParticipantPreview = {
  event: EventHead
  plan: PlanSnapshot
  number: number | null
  person: PlanSnapshot["people"][number] | undefined
  entries: ItineraryEntry[]
}

/** One person's schedule for the organiser. It uses no personal link, so nothing counts as opened. Null without the right. */
export async function loadParticipantPreview(
  actor: Actor,
  eventId: string,
  participationId?: string,
): Promise<ParticipantPreview | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadVersions(actor)) return null
  const version = await latestPublished(db(), eventId)
  const plan = version?.snapshot ?? (await draftPlan(db(), access.event))
  const number = version?.number ?? null
  const person = plan.people.find(({ id }) => id === participationId) ?? typicalAttendee(plan)
  if (!person) return { event: access.event, plan, number, person, entries: [] }
  const entries = itinerariesOf(plan, new Set([person.id])).get(person.id) ?? []
  const presence = (await presenceOfPeople([person.id]))(person.id)
  return { event: access.event, plan, number, person, entries: withPresence(entries, person.id, presence) }
}
