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

export type NameablePerson = { id: string; name: string; unit: string; post: string }

/** Finds people by part of their name or unit. Returns at most `most`. */
export async function findPeople(actor: Actor, text: string, most = 30): Promise<NameablePerson[]> {
  if (isLinkHolder(actor)) return []
  const like = { contains: text.trim(), mode: "insensitive" as const }
  return db().person.findMany({
    where: { AND: [within(actor), NO_GUEST, text.trim() === "" ? {} : { OR: [{ name: like }, { unit: like }] }] },
    orderBy: [{ name: "asc" }, { id: "asc" }],
    select: { id: true, name: true, unit: true, post: true },
    take: most,
  })
}
