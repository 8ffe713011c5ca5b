import { findAmong, foundByWords } from "@/lib/core/directory/queries/people"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { keptBodies, NO_GUEST } from "@/lib/core/people/queries/joinable"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"

/** People the actor may add to a booking or appointment: those of their events and bodies, or everybody for administrators. */
const within = (actor: Actor) =>
  actor.kind === "user" && actor.role !== "ADMINISTRATOR"
    ? {
        OR: [
          { participations: { some: { event: { members: { some: { userId: actor.id } } } } } },
          { memberships: { some: { body: keptBodies(actor) } } },
          { users: { some: { id: actor.id } } },
        ],
      }
    : {}

/** Those of the given people whom the actor may add. */
export async function nameablePeople(actor: Actor, personIds: readonly string[], tx: Tx = db()): Promise<Set<string>> {
  if (isLinkHolder(actor) || personIds.length === 0) return new Set()
  const rows = await tx.person.findMany({
    where: { id: { in: [...personIds] }, ...within(actor) },
    select: { id: true },
  })
  return new Set(rows.map((row) => row.id))
}

/** The first few people whom the actor may add and a query finds. Not by phone number, which the actor may not be allowed to see. */
export async function findPeople(actor: Actor, query: string, most: number): Promise<Candidate[]> {
  if (isLinkHolder(actor)) return []
  const found = await findAmong({ AND: [within(actor), NO_GUEST] }, await foundByWords(query), query, most)
  return found.map(({ personId, ...person }) => ({ id: personId, ...person }))
}
