import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayRunEvent, maySeeEvent, maySeeShared } from "../policy"
import type { EventKind, EventLine } from "../schema"

const idOf = (actor: Actor): string => (actor.kind === "user" ? actor.id : "")
const LATEST_FIRST = [{ startsOn: "desc" }, { id: "desc" }] satisfies Prisma.EventOrderByWithRelationInput[]

/** A filter for the events this actor may see, for queries over many events. */
export const visibleEvents = (actor: Actor): Prisma.EventWhereInput =>
  maySeeEvent(actor, null) ? {} : { members: { some: { userId: idOf(actor) } } }

/** A filter for the events of which the actor may know when and where they meet: their own, and those that the office shares. */
export const knownEvents = (actor: Actor): Prisma.EventWhereInput =>
  maySeeShared(actor) && !maySeeEvent(actor, null)
    ? { OR: [visibleEvents(actor), { shared: true }] }
    : visibleEvents(actor)

/** Titles of the events this actor may see, latest first. */
export const eventTitles = (actor: Actor): Promise<{ id: string; title: string; kind: string }[]> =>
  db().event.findMany({
    where: { ...visibleEvents(actor), kind: { not: "office" } },
    orderBy: LATEST_FIRST,
    select: { id: true, title: true, kind: true },
  })

/** The number of archived events that this actor knows of. */
export const archivedCount = (actor: Actor): Promise<number> =>
  db().event.count({ where: { ...knownEvents(actor), kind: "event", archivedAt: { not: null } } })

/**
 * The events that this actor knows of, latest first. `archived`: only archived ones (true), only others (false), or all
 * (undefined). Small meetings are left out unless `kinds` asks for them.
 */
export async function eventsOf(
  actor: Actor,
  archived?: boolean,
  kinds: readonly EventKind[] = ["event"],
): Promise<EventLine[]> {
  const userId = idOf(actor)
  const rows = await db().event.findMany({
    where: {
      ...knownEvents(actor),
      kind: { in: [...kinds] },
      ...(archived === undefined ? {} : { archivedAt: archived ? { not: null } : null }),
    },
    orderBy: LATEST_FIRST,
    include: {
      members: { where: { userId }, select: { areas: true } },
      versions: { where: { number: { not: null } }, orderBy: { number: "desc" }, take: 1, select: { number: true } },
    },
  })
  const where = { eventId: { in: rows.map(({ id }) => id) } }
  const people = await db().participation.groupBy({
    by: ["eventId"],
    where: { ...where, tasksOnly: false, listedUntil: null },
    _count: true,
  })
  const meetings = await db().meeting.groupBy({ by: ["eventId"], where, _count: true })
  const peopleOf = new Map(people.map(({ eventId, _count }) => [eventId, _count]))
  const meetingsOf = new Map(meetings.map(({ eventId, _count }) => [eventId, _count]))
  return rows.map((row) => ({
    id: row.id,
    title: row.title,
    startsOn: row.startsOn,
    endsOn: row.endsOn,
    archived: row.archivedAt !== null,
    people: peopleOf.get(row.id) ?? 0,
    meetings: meetingsOf.get(row.id) ?? 0,
    publishedVersion: row.versions[0]?.number ?? null,
    mayRun: mayRunEvent(actor, row.members[0] ?? null),
    mayOpen: maySeeEvent(actor, row.members[0] ?? null),
  }))
}
