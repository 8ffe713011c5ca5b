import { maySeePersonalData, maySeeShared } from "@/lib/core/events/policy"
import { eventsAllowing } from "@/lib/core/events/queries/access"
import { nameKey, normaliseName } from "@/lib/core/names/rules/normalise"
import type { PersonDescription } from "@/lib/core/names/rules/same-person"
import type { Person, Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { KEEPER_ROLES } from "../schema"

/** A filter for the bodies that the actor sees and keeps: all for administrators, else the shared ones and those that name them. */
export function keptBodies(actor: Actor): Prisma.BodyWhereInput {
  if (maySeePersonalData(actor, null)) return {}
  const named = { keepers: { some: { userId: actorId(actor), user: { role: { in: [...KEEPER_ROLES] } } } } }
  return { AND: [maySeeShared(actor) ? { OR: [{ shared: true }, named] } : named] }
}

/** A filter for the people who belong to the whole office. A shared event does not give away the members of a restricted body. */
export const SHARED_PERSONS: Prisma.PersonWhereInput = {
  OR: [
    { keptFor: "" },
    { memberships: { some: { body: { shared: true } } } },
    { participations: { some: { event: { shared: true } } }, memberships: { none: { body: { shared: false } } } },
  ],
}

/** A filter for the events in which a user sees personal data. An organiser's thousands of meetings are not named one by one. */
async function eventsWithPersonalData(tx: Tx, actor: Actor): Promise<Prisma.EventWhereInput> {
  if (maySeePersonalData(actor, { areas: [] })) return { members: { some: { userId: actorId(actor) } } }
  return { id: { in: await eventsAllowing(actor, maySeePersonalData, tx) } }
}

const AS_GUEST: Prisma.ParticipationWhereInput = { category: "INVITED", event: { kind: "visit" } }
/** A filter for everybody but placeholders and those who are known only as present or former guests of a visit. */
export const NO_GUEST: Prisma.PersonWhereInput = {
  isPlaceholder: false,
  leftVisitAt: null,
  OR: [
    { participations: { none: AS_GUEST } },
    { participations: { some: { NOT: AS_GUEST } } },
    { memberships: { some: {} } },
  ],
}

/**
 * The actor's directory, which is also whom they may put on a further list: the office's shared people, those whose details the actor
 * can read in an event or a body, those whom they entered, and their own record.
 * Knowing a name and a phone number is not enough. Anybody else is entered as a new person, without a hint that they are known.
 */
export async function joinablePersons(tx: Tx, actor: Actor): Promise<Prisma.PersonWhereInput> {
  if (maySeePersonalData(actor, null)) return { AND: NO_GUEST }
  const event = await eventsWithPersonalData(tx, actor)
  const entered = await tx.enteredAttendance.groupBy({ by: ["eventId"] })
  const sources = await tx.event.findMany({
    where: { AND: [event, { id: { in: entered.map(({ eventId }) => eventId) } }] },
    select: { id: true },
  })
  // Somebody who was taken off the list is still known by the attendance entered there.
  const left = { attendance: { some: { eventId: { in: sources.map(({ id }) => id) } } }, participations: { none: {} } }
  const inKeptBody = { memberships: { some: { body: keptBodies(actor) } } }
  const inDirectory = maySeeShared(actor) ? [SHARED_PERSONS, { keptFor: actorId(actor) }] : []
  return {
    AND: NO_GUEST,
    OR: [
      ...inDirectory,
      { participations: { some: { event } } },
      left,
      inKeptBody,
      { users: { some: { id: actorId(actor) } } },
    ],
  }
}

/** The person of this name and phone: the one on the event's list, or else the oldest whom the actor may join. */
export async function knownPerson(
  tx: Tx,
  actor: Actor,
  eventId: string,
  { name, phone }: { name: string; phone: string },
): Promise<Person | null> {
  if (phone === "") return null
  const listed = await tx.person.findFirst({ where: { name, phone, participations: { some: { eventId } } } })
  if (listed) return listed
  return tx.person.findFirst({
    where: { name, phone, AND: await joinablePersons(tx, actor) },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  })
}

/** The persons whom the actor may join and who have one of these names, however it is spaced or annotated. Oldest first. */
export async function personsNamed(tx: Tx, actor: Actor, names: readonly string[]): Promise<Person[]> {
  const keys = [...new Set(names.map(nameKey))].filter((key) => key !== "")
  if (keys.length === 0) return []
  // The same as `nameKey`, for names that are stored normalised.
  const named = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "Person" WHERE name = ANY(${[...keys, ...names.map(normaliseName)]})
      OR lower(replace(split_part(name, '（', 1), ' ', '')) = ANY(${keys})`
  return tx.person.findMany({
    where: { id: { in: named.map(({ id }) => id) }, AND: await joinablePersons(tx, actor) },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  })
}

/** The living persons whom the actor may join and who have one of these addresses or numbers, without those `found`. Oldest first. */
export async function personsReachedAt(
  tx: Tx,
  actor: Actor,
  described: readonly PersonDescription[],
  found: ReadonlySet<string>,
): Promise<Person[]> {
  const emails = described.map(({ email }) => email?.toLowerCase()).filter(Boolean)
  const phones = described.map(({ phone }) => phone).filter(Boolean)
  const reached = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "Person" WHERE lower(email) = ANY(${emails}::text[]) OR phone = ANY(${phones}::text[])`
  const ids = reached.map(({ id }) => id).filter((id) => !found.has(id))
  if (ids.length === 0) return []
  return tx.person.findMany({
    where: { id: { in: ids }, death: null, AND: await joinablePersons(tx, actor) },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  })
}
