import { mayDispatch } from "@/lib/cars/cars/policy"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { eventsAllowing } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { maySendNotices } from "@/lib/core/notices/policy"
import { areasOff } from "@/lib/core/office/queries/areas"
import { MESSAGES_OF_AREA } from "@/lib/core/office/schema/areas"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { mayKeepFollowUp } from "@/lib/follow-up/follow-up/policy"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { rollFor } from "@/lib/veterans/queries/roll"

/** Kinds of message that belong to a desk of their own, on whichever list their reader stands. */
const DESKS: Readonly<Record<string, (actor: Actor, tx: Tx) => Promise<boolean>>> = {
  cars: async (actor, tx) => mayDispatch(actor, await carRuleOf(tx)),
  veterans: async (actor, tx) => (await rollFor(actor, tx)) !== null,
  suggestions: atDesk,
}

/** SQL condition: message `m` goes to somebody on the list of one of these events, or is about one of them and goes to somebody who is not: a unit's former person, a bus driver, a visit's former host. */
export const isOfEvents = (ids: readonly string[]): Prisma.Sql =>
  Prisma.sql`(e.id = ANY(${ids}) OR m.kind IN ('unit', 'buses', 'visit') AND split_part(m.round, ':', 2) = ANY(${ids}))`

/**
 * SQL condition: the actor passes message `m` on. That is whoever sends the notices of its event `e`, or works at its desk. The
 * office's other messages are for those who run its directory or keep its follow-up, about the persons whose numbers they may see.
 */
async function loadActorScope(tx: Tx, actor: Actor): Promise<Prisma.Sql> {
  if (maySendNotices(actor, null)) return Prisma.sql`true`
  const desks: string[] = []
  for (const [kind, worksAt] of Object.entries(DESKS)) if (await worksAt(actor, tx)) desks.push(kind)
  const eventIds = await eventsAllowing(actor, maySendNotices, tx)
  const persons = mayKeepFollowUp(actor)
    ? await tx.person.findMany({
        where: { AND: [await joinablePersons(tx, actor), { participations: { some: { eventId: OFFICE_ID } } }] },
        select: { id: true },
      })
    : []
  return Prisma.sql`(m.kind = ANY(${desks}) OR m.kind <> ALL(${Object.keys(DESKS)}) AND (${isOfEvents(eventIds)}
    OR e.id = ${OFFICE_ID} AND person.id = ANY(${persons.map(({ id }) => id)}) AND (m.kind = 'follow-up' OR ${mayRunDirectory(actor)})))`
}

/** SQL condition: the actor passes message `m` on, and its area is switched on. */
export async function scopeOf(tx: Tx, actor: Actor): Promise<Prisma.Sql> {
  const silent = (await areasOff(tx)).flatMap((area) => MESSAGES_OF_AREA[area])
  return Prisma.sql`(m.kind <> ALL(${silent}::text[]) AND ${await loadActorScope(tx, actor)})`
}
