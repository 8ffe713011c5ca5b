import { mayEditArea, maySeeShared } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { keptBodies, SHARED_PERSONS } from "./joinable"

/**
 * Of these people, those whose own details (name, phone, e-mail, unit …) this actor may not write, because another event
 * that is not archived uses them and the actor may neither edit its people nor keeps its body. The office's shared people are
 * kept by all who see them.
 */
export async function keptElsewhere(
  tx: Tx,
  actor: Actor,
  eventId: string,
  personIds: readonly string[],
): Promise<ReadonlySet<string>> {
  if (personIds.length === 0) return new Set()
  const uses = await tx.$queryRaw<{ eventId: string; personIds: string[] }[]>`
    SELECT p."eventId", array_agg(p."personId") AS "personIds"
    FROM "Participation" p JOIN "Event" e ON e.id = p."eventId"
    WHERE p."personId" = ANY(${[...personIds]}) AND e.id <> ${eventId} AND e."archivedAt" IS NULL AND e.kind NOT IN ('office', 'visit')
    GROUP BY p."eventId"`
  const userId = actor.kind === "user" ? actor.id : ""
  const memberships = await tx.eventMember.findMany({
    where: { userId, eventId: { in: uses.map((use) => use.eventId) } },
    select: { eventId: true, areas: true },
  })
  const membershipIn = new Map(memberships.map((membership) => [membership.eventId, membership]))
  const foreign = uses.filter((use) => !mayEditArea(actor, membershipIn.get(use.eventId) ?? null, "people"))
  if (foreign.length === 0) return new Set()
  const ofKeptBodies = await tx.event.findMany({
    where: { id: { in: foreign.map((use) => use.eventId) }, bodyId: { not: null }, body: { is: keptBodies(actor) } },
    select: { id: true },
  })
  const allowed = new Set(ofKeptBodies.map(({ id }) => id))
  const kept = new Set(foreign.filter((use) => !allowed.has(use.eventId)).flatMap((use) => use.personIds))
  if (kept.size === 0 || !maySeeShared(actor)) return kept
  const shared = await tx.person.findMany({ where: { id: { in: [...kept] }, ...SHARED_PERSONS }, select: { id: true } })
  for (const { id } of shared) kept.delete(id)
  return kept
}
