import { maySeePersonalData } from "@/lib/core/events/policy"
import { mayEditOffice } from "@/lib/core/office/policy"
import { joinablePersons, NO_GUEST } from "@/lib/core/people/queries/joinable"
import { KEEPER_ROLES } from "@/lib/core/people/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { bodyTitle } from "../rules/words"

/** The bodies that sharing can open. The roll of veterans has their homes, and stays with its keepers. */
export const SHAREABLE_BODIES: Prisma.BodyWhereInput = { shared: false, roll: null }
/** The events that sharing can open. A visit has its own calendar, and its guests are in no directory. */
export const SHAREABLE_EVENTS: Prisma.EventWhereInput = { shared: false, kind: { in: ["event", "meeting"] } }

type Opening = { id: string; name: string; people: number }
type ColleagueLine = { id: string; name: string; people: number }

export type SharingPreview = {
  /** Everybody whom organisers and clerks would see, if nothing stays restricted. */
  people: number
  /** How many people each of them sees today. */
  colleagues: ColleagueLine[]
  counts: { bodies: number; events: number }
  /** Empty for an officer, who sees no events. The meetings of a body go with it, and are not listed. */
  bodies: Opening[]
  events: (Opening & { startsOn: string })[]
}

/** What turning sharing on would open. Null for those who may not change the office's settings. */
export async function sharingPreview(actor: Actor): Promise<SharingPreview | null> {
  if (!mayEditOffice(actor)) return null
  const opening = [
    { keptFor: { not: null } },
    { memberships: { some: { body: SHAREABLE_BODIES } } },
    {
      participations: { some: { event: SHAREABLE_EVENTS } },
      memberships: { none: { body: { roll: { isNot: null } } } },
    },
  ]
  const [people, users, bodies, events, eventCount] = await Promise.all([
    db().person.count({ where: { AND: NO_GUEST, OR: opening } }),
    db().user.findMany({ where: { role: { in: [...KEEPER_ROLES] }, disabledAt: null }, orderBy: { id: "asc" } }),
    db().body.findMany({
      where: SHAREABLE_BODIES,
      orderBy: { id: "asc" },
    }),
    db().event.findMany({
      where: { ...SHAREABLE_EVENTS, bodyId: null },
      select: { id: true, title: true, startsOn: true },
      orderBy: [{ startsOn: "desc" }, { id: "desc" }],
    }),
    db().event.count({ where: SHAREABLE_EVENTS }),
  ])
  const colleagues: ColleagueLine[] = []
  for (const { id, displayName: name, role } of users) {
    const where = await joinablePersons(db(), { kind: "user", id, name, role })
    colleagues.push({ id, name, people: await db().person.count({ where }) })
  }
  const members = await db().bodyMember.groupBy({ by: ["bodyId"], where: { untilDay: null }, _count: true })
  const places = await db().participation.groupBy({ by: ["eventId"], _count: true })
  const counts = new Map([
    ...members.map(({ bodyId, _count }) => [bodyId, _count] as const),
    ...places.map(({ eventId, _count }) => [eventId, _count] as const),
  ])
  const seesAll = maySeePersonalData(actor, null)
  return {
    people,
    colleagues,
    counts: { bodies: bodies.length, events: eventCount },
    bodies: seesAll
      ? bodies.map(({ id, name, term }) => ({ id, name: bodyTitle({ name, term }), people: counts.get(id) ?? 0 }))
      : [],
    events: seesAll
      ? events.map(({ id, title, startsOn }) => ({ id, name: title, startsOn, people: counts.get(id) ?? 0 }))
      : [],
  }
}
