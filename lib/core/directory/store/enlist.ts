import { writeAudit } from "@/lib/core/audit/store"
import { isOfCongress } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { groupKey, shortNameOf } from "@/lib/core/people/rules/groups"
import { type Category, groupKindOf } from "@/lib/core/people/schema"
import { inParts } from "@/lib/core/people/store/in-parts"
import { insertParticipations } from "@/lib/core/people/store/insert"
import { leaderOrderOn } from "@/lib/core/rank/queries/leaders"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { bodyFor, membersOn } from "../queries/bodies"
import { placeInEvent } from "../rules/offers"
import { rankedMembers, withoutDelegation } from "../rules/ranked-members"
import type { MemberPlace } from "../schema/body"

/** Somebody to put on an event's list. Without a category they attend (出席). */
export type Enlisted = { personId: string } & Partial<MemberPlace>
/** `ids`: the participation id of each person who was asked for, also of those who were on the list already. */
export type EnlistResult = { added: number; ids: ReadonlyMap<string, string> }
export type EnlistRefusal = DraftRefusal | { readonly code: "no_such_person" } | { readonly code: "no_such_body" }

/** Makes the groups that these people need and the event lacks. Returns a function that gives each one's group. */
export async function groupsFor(
  tx: Tx,
  eventId: string,
  people: readonly Enlisted[],
): Promise<(person: Enlisted) => string | null> {
  const groups = await tx.group.findMany({ where: { eventId } })
  const groupOf = ({ category = "DEPUTY", delegation = "" }: Enlisted) =>
    groups.find(({ kind, name }) => kind === groupKindOf(category) && groupKey(name) === groupKey(delegation))
  for (const person of people) {
    if (!person.delegation || groupOf(person)) continue
    const kind = groupKindOf(person.category ?? "DEPUTY")
    const position = Math.max(0, ...groups.map((group) => group.position)) + 1
    const name = person.delegation
    const shortName = shortNameOf(name, kind).slice(0, 12)
    groups.push(await tx.group.create({ data: { eventId, kind, name, shortName, position } }))
  }
  return (person) => groupOf(person)?.id ?? null
}

/**
 * Puts persons of the directory on an event's list, in the caller's transaction. Those who are on it stay as they are. Refuses
 * `no_such_person` for somebody whom the actor may not see.
 */
export async function enlistPersons(
  tx: Tx,
  actor: Actor,
  { eventId, people }: { eventId: string; people: readonly Enlisted[] },
): Promise<Outcome<EnlistResult, EnlistRefusal>> {
  const opened = await openDraft(tx, actor, eventId, "people")
  if (!opened.ok) return opened
  const wanted = new Map(people.map((person) => [person.personId, person]))
  const persons = await tx.person.findMany({
    where: { id: { in: [...wanted.keys()] }, AND: await joinablePersons(tx, actor) },
    select: { id: true, name: true },
  })
  if (persons.length !== wanted.size) return refuse({ code: "no_such_person" })
  const listed = await tx.participation.findMany({
    where: { eventId, ...ON_LIST },
    select: { id: true, personId: true, listNumber: true },
  })
  const ids = new Map(listed.filter(({ personId }) => wanted.has(personId)).map(({ id, personId }) => [personId, id]))
  const { event } = opened.value
  const coming = [...wanted.values()]
    .filter(({ personId }) => !ids.has(personId))
    .map((person) => (isOfCongress(event) ? person : withoutDelegation(person, isSmallMeeting(event))))
  if (coming.length === 0) return accept({ added: 0, ids })
  const groupOf = await groupsFor(tx, eventId, coming)
  const last = listed.reduce((most, { listNumber }) => Math.max(most, listNumber), 0)
  const rows = coming.map((person, index) => {
    const { personId, category = "DEPUTY", role: duty = "", rank = null, delegation = "" } = person
    // Nobody entered it by hand: an imported list may change it.
    const imported = { category, duty, rank: String(rank ?? ""), groupName: delegation }
    const listNumber = last + index + 1
    return { id: newId(), eventId, personId, category, duty, rank, groupId: groupOf(person), listNumber, imported }
  })
  const stored = await insertParticipations(tx, eventId, rows)
  await writeAudit(tx, actor, {
    eventId,
    action: "people.enlist",
    subject: { kind: "event", id: eventId, title: opened.value.event.title },
    after: { names: persons.filter(({ id }) => !ids.has(id)).map(({ name }) => name) },
  })
  for (const { id, personId } of stored) ids.set(personId, id)
  return accept({ added: rows.length, ids })
}

/**
 * Puts the members of a body, as of the event's first day, on its list, in the caller's transaction, and has later changes of
 * membership offered to the event. `category`: all come in this one. Ranks are taken only from the event's own body (`bodyId` of
 * the event), because the ranks of two bodies say nothing of each other.
 */
export async function enlistBody(
  tx: Tx,
  actor: Actor,
  { eventId, bodyId, category = null }: { eventId: string; bodyId: string; category?: Category | null },
): Promise<Outcome<EnlistResult, EnlistRefusal>> {
  const body = await bodyFor(actor, bodyId, tx)
  if (!body) return refuse({ code: "no_such_body" })
  const event = await tx.event.findUnique({ where: { id: eventId }, select: { startsOn: true, bodyId: true } })
  if (!event) return refuse({ code: "no_such_event" })
  const members = await membersOn(actor, bodyId, event.startsOn, tx)
  const { leaders } = await leaderOrderOn(event.startsOn, tx)
  const people = rankedMembers(members, body.kind, leaders).map((member) =>
    placeInEvent(member, { category, ownBody: event.bodyId === bodyId }),
  )
  const enlisted = await enlistPersons(tx, actor, { eventId, people })
  if (!enlisted.ok) return enlisted
  const { id: eventBodyId } = await tx.eventBody.upsert({
    where: { eventId_bodyId: { eventId, bodyId } },
    create: { eventId, bodyId, category },
    update: { category },
  })
  const known = members.map(({ personId, role, rank, category, delegation }) => {
    return { eventBodyId, personId, role, rank, category, delegation }
  })
  for (const part of inParts(known)) await tx.takenMember.createMany({ data: part, skipDuplicates: true })
  return enlisted
}
