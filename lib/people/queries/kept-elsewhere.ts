import { mayEditArea } from "@/lib/events/policy"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"

/**
 * Of these people, those whose own details (name, phone, e-mail, unit …) this actor may not write, because another event
 * that is not archived uses them and the actor may not edit its people.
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
    WHERE p."personId" = ANY(${[...personIds]}) AND e.id <> ${eventId} AND e."archivedAt" IS NULL
    GROUP BY p."eventId"`
  const userId = actor.kind === "user" ? actor.id : ""
  const memberships = await tx.eventMember.findMany({
    where: { userId, eventId: { in: uses.map((use) => use.eventId) } },
    select: { eventId: true, areas: true },
  })
  const membershipIn = new Map(memberships.map((membership) => [membership.eventId, membership]))
  return new Set(
    uses.flatMap((use) => (mayEditArea(actor, membershipIn.get(use.eventId) ?? null, "people") ? [] : use.personIds)),
  )
}
