import { maySeePersonalData } from "@/lib/core/events/policy"
import { knownEvents, visibleEvents } from "@/lib/core/events/queries/list"
import { untilInTerm } from "@/lib/core/events/rules/terms"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { joinablePersons, keptBodies, personsNamed, SHARED_PERSONS } from "@/lib/core/people/queries/joinable"
import { keptElsewhere } from "@/lib/core/people/queries/kept-elsewhere"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { TAKEN_OFF } from "@/lib/core/people/queries/taken-off"
import { personData } from "@/lib/core/people/store/person-data"
import type { Person } from "@/lib/generated/prisma/client"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { escapeLike } from "@/lib/platform/like"
import { mayOpenDirectory, mayRunDirectory } from "../policy"
import { pageOf } from "../rules/paging"
import { mergeRecord } from "../schema/merge"

/** Null when there is no such person, or the actor may not see them. */
export async function personFor(actor: Actor, personId: string, tx: Tx = db()): Promise<Person | null> {
  if (!mayOpenDirectory(actor)) return null
  return tx.person.findFirst({ where: { id: personId, AND: await joinablePersons(tx, actor) } })
}

/** Whether the actor runs every restricted event and keeps every restricted body of these persons, and so may answer for their whole records. */
export async function answersFor(actor: Actor, personIds: readonly string[], tx: Tx = db()): Promise<boolean> {
  if (!mayRunDirectory(actor)) return false
  if (maySeePersonalData(actor, null)) return true
  const personId = { in: [...personIds] }
  const events = await tx.participation.count({
    where: { personId, event: { NOT: knownEvents(actor), kind: { not: "office" } } },
  })
  const bodies = await tx.bodyMember.count({ where: { personId, body: { NOT: keptBodies(actor) } } })
  return events + bodies === 0
}

/**
 * Of these persons, those whose details the actor may not change in the directory: they are not shared, and the actor neither keeps
 * a body nor edits an event of theirs, or another event that uses them is closed to the actor.
 */
export async function readOnlyPersons(
  tx: Tx,
  actor: Actor,
  personIds: readonly string[],
): Promise<ReadonlySet<string>> {
  if (isLinkHolder(actor)) return new Set(personIds)
  const kept = await keptElsewhere(tx, actor, "", personIds)
  if (actor.kind === "system" || mayRunDirectory(actor)) return kept
  const editing = { members: { some: { userId: actor.id, areas: { has: "people" } } } }
  const own = await tx.person.findMany({
    where: {
      id: { in: [...personIds] },
      OR: [
        ...(mayOpenDirectory(actor) ? [SHARED_PERSONS, { keptFor: actor.id }] : []),
        { memberships: { some: { body: keptBodies(actor) } } },
        { participations: { some: { event: editing } } },
      ],
    },
    select: { id: true },
  })
  const ownIds = new Set(own.map(({ id }) => id))
  return new Set([...kept, ...personIds.filter((id) => !ownIds.has(id))])
}

/** The events of a person that the actor may see and whose title holds `q`, latest first. */
async function eventsPage(actor: Actor, personId: string, page: number, q: string) {
  const where = {
    personId,
    NOT: TAKEN_OFF,
    tasksOnly: false,
    event: { ...visibleEvents(actor), kind: { not: "office" }, title: { contains: escapeLike(q) } },
  }
  const { skip, take, ...paging } = pageOf(await db().participation.count({ where }), page)
  const rows = await db().participation.findMany({
    where,
    select: {
      id: true,
      category: true,
      duty: true,
      group: { select: { name: true } },
      event: { select: { id: true, title: true, startsOn: true } },
    },
    orderBy: [{ event: { startsOn: "desc" } }, { id: "desc" }],
    skip,
    take,
  })
  return { ...paging, rows }
}

/**
 * Somebody on no list is erased in the directory, and anybody else from their latest place, if possible on a list that still shows
 * them. Null when one of their events is closed to the actor.
 */
async function erasureOf(actor: Actor, personId: string): Promise<"here" | { id: string; eventId: string } | null> {
  const onLists = { personId, event: { kind: { not: "office" } } }
  const places = await db().participation.findMany({
    where: onLists,
    select: { id: true, eventId: true },
    orderBy: { id: "desc" },
  })
  const open = await db().participation.count({ where: { ...onLists, AND: { event: visibleEvents(actor) } } })
  const listed = await db().participation.findFirst({
    where: { ...onLists, ...ON_LIST, NOT: TAKEN_OFF },
    select: { id: true, eventId: true },
    orderBy: { id: "desc" },
  })
  return open < places.length ? null : (listed ?? places[0] ?? "here")
}

/** A person across events and bodies, as far as the actor may see those. Null as for `personFor`. */
export async function personPage(actor: Actor, personId: string, page: number, q = "") {
  const person = await personFor(actor, personId)
  if (!person) return null
  const [events, memberships, namesakes, readOnly, whole] = await Promise.all([
    eventsPage(actor, personId, page, q),
    db().bodyMember.findMany({
      where: { personId, body: keptBodies(actor) },
      include: { body: { select: { name: true, term: true, lastDay: true } } },
      orderBy: [{ fromDay: "desc" }, { id: "desc" }],
    }),
    personsNamed(db(), actor, [person.name]),
    readOnlyPersons(db(), actor, [personId]),
    answersFor(actor, [personId]),
  ])
  const merges = whole ? await db().personMerge.findMany({ where: { keptId: personId }, orderBy: { id: "desc" } }) : []
  const otherPhones = await db().otherPhone.findMany({ where: { personId }, orderBy: { phone: "asc" } })
  return {
    personId,
    details: personData(person),
    keptColumns: keptColumns.parse(person.keptColumns),
    otherPhones: otherPhones.map(({ phone }) => phone).filter((phone) => phone !== person.phone),
    diedOn: (await db().death.findUnique({ where: { personId } }))?.day ?? null,
    mayEdit: !readOnly.has(personId),
    mayMerge: whole,
    erasure: whole ? await erasureOf(actor, personId) : null,
    events,
    memberships: memberships.map((member) => ({
      ...member,
      untilDay: untilInTerm(member.untilDay, member.body.lastDay),
    })),
    namesakes: namesakes
      .filter(({ id }) => id !== personId)
      .map(({ id, name, unit, post }) => ({ personId: id, name, unit, post })),
    merges: merges.map(({ id, record, byName, at }) => {
      const { name, unit, post } = mergeRecord.parse(record).person
      return { id, name, unit, post, byName, at }
    }),
  }
}
export type PersonPage = NonNullable<Awaited<ReturnType<typeof personPage>>>
