import { participantsOf } from "@/lib/core/people/queries/participants"
import { openPart } from "@/lib/core/people/rules/open-part"
import type { Tx } from "@/lib/platform/db"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/**
 * A published plan in which each place has the name of its present holder. Dishes and diets are printed as they are now, so the old
 * name would stand beside somebody else's meal. Callers check permissions.
 */
export async function withPresentNames(eventId: string, plan: PlanSnapshot, tx: Tx): Promise<PlanSnapshot> {
  const published = new Map(plan.people.map(({ id, name }) => [id, name]))
  const places = await tx.$queryRaw<{ id: string; name: string }[]>`
    SELECT place.id, person.name FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    WHERE place."eventId" = ${eventId}`
  const ids = places.filter(({ id, name }) => published.has(id) && published.get(id) !== name).map(({ id }) => id)
  if (ids.length === 0) return plan
  const holders = new Map((await participantsOf(eventId, tx, ids)).map((person) => [person.id, openPart(person)]))
  return { ...plan, people: plan.people.map((person) => holders.get(person.id) ?? person) }
}
