import { writeAudit } from "@/lib/core/audit/store"
import { answersFor, personFor } from "@/lib/core/directory/queries/person"
import { forgetUnusedUnit } from "@/lib/core/directory/store/unused"
import { maySeeEvent } from "@/lib/core/events/policy"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { LAST_ADDRESS } from "@/lib/core/people/store/addresses"
import { forgetPerson } from "@/lib/core/undo-steps/store/erase"
import { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, type SystemActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Erased } from "@/lib/kernel/tables/erased"
import { eraseLookups } from "@/lib/platform/channels/members"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { ERASURES } from "@/lib/workflows/nouns/answers/erasure"
import { formerPlaces } from "../queries/former-places"
import { handOutsAbout } from "../queries/hand-outs"
import { type PersonRefusal, type WholePerson, wholePersonFor } from "../queries/person"
import { tracesOf } from "../queries/traces"
import { withoutPerson } from "../rules/without-person"
import { type ErasedPerson, leavesCopy, type PersonInput } from "../schema"
import { eraseFromAudit, eraseSubjectFromAudit, inEvents, mentions } from "./erase-audit"
import { eraseFromRecords } from "./erase-records"
import { saveErasures } from "./erasure-record"

type Places = WholePerson["participations"]

/**
 * Erases a person in every event: their data, seats, answers, links, appointments and coming rides go. Published versions, releases and what is
 * known of prints name a pseudonym instead, and the audit log keeps what happened without the values. Returns the files and
 * prints that are outside and have to be destroyed by hand. An account of the person stays, and so do archives. Refusals: see wholePersonFor.
 */
export const erasePerson = (actor: Actor, input: PersonInput): Promise<Outcome<ErasedPerson, PersonRefusal>> =>
  inTransaction<Outcome<ErasedPerson, PersonRefusal>>(async (tx) => {
    const place = await tx.participation.findUnique({ where: { id: input.participationId } })
    if (place) await lockEvents(tx, await placesOf(tx, place.personId))
    const found = await wholePersonFor(actor, input, tx)
    return found.ok ? accept(await erase(tx, actor, input, found.value)) : found
  }).then(saveErasures)

/** The same from the directory, for somebody who is on no event's list. Refusals: no_such_person, not_allowed, person_on_lists. */
export const eraseUnlisted = (actor: Actor, { personId }: { personId: string }): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    await tx.$queryRaw`SELECT 1 FROM "Person" WHERE id = ${personId} FOR UPDATE`
    const person = await personFor(actor, personId, tx)
    if (!person) return refuse({ code: "no_such_person" })
    if (!(await answersFor(actor, [personId], tx))) return refuse({ code: "not_allowed" })
    const places = await placesOf(tx, personId)
    // The office's own list has no page, and has everybody who ever got a message about a car.
    if (places.some(({ eventId }) => eventId !== OFFICE_ID)) return refuse({ code: "person_on_lists" })
    await lockEvents(tx, places)
    await erase(
      tx,
      actor,
      { eventId: null, participationId: personId },
      { personId, name: person.name, participations: [...places, ...(await formerPlaces([personId], tx))] },
    )
    return accept(null)
  }).then(saveErasures)

/**
 * The same for the office's rule, also for somebody on no list. `former`: places they had on lists, which published versions
 * still hold. False when the person is gone already. With another `actor` than the program it reaches as far as a request does.
 */
export const eraseByRule = async (
  personId: string,
  former: Places,
  actor: SystemActor = THE_PROGRAM,
): Promise<boolean> => {
  const erased = await inTransaction(async (tx) => {
    await lockEvents(tx, [...(await placesOf(tx, personId)), ...former])
    const [person] = await tx.$queryRaw<{ name: string }[]>`SELECT name FROM "Person" WHERE id = ${personId} FOR UPDATE`
    if (!person) return accept(false)
    const participations = [...(await placesOf(tx, personId)), ...former]
    const { eventId = null, id = personId } = participations[0] ?? {}
    await erase(tx, actor, { eventId, participationId: id }, { personId, name: person.name, participations })
    return accept(true)
  }).then(saveErasures)
  return erased.value
}

const placesOf = (tx: Tx, personId: string): Promise<Places> =>
  tx.participation.findMany({ where: { personId }, select: { id: true, eventId: true } })

/** Writers of an event take turns; several events are locked in one order. */
const lockEvents = (tx: Tx, places: Places): Promise<unknown> =>
  tx.$queryRaw`SELECT id FROM "Event" WHERE id = ANY(${places.map(({ eventId }) => eventId)}) ORDER BY id FOR UPDATE`

async function erase(
  tx: Tx,
  actor: Actor,
  { eventId, participationId }: { eventId: string | null; participationId: string },
  found: WholePerson,
) {
  const { personId, name } = found
  for (const { callOff } of Object.values(ERASURES)) await callOff?.({ tx, actor, now: clock.now() }, personId)
  // Calling off may have put them on the office's own list.
  const person = { ...found, participations: [...found.participations, ...(await placesOf(tx, personId))] }
  const participationIds = person.participations.map(({ id }) => id)
  const copies = (await handOutsAbout([personId, ...participationIds], tx)).filter(leavesCopy)
  const byRule = actor === THE_PROGRAM
  const pseudonym = await nextPseudonym(tx)
  const { aliases, personIds, eventIds, details, otherHomes } = await tracesOf(tx, person, {
    pseudonym,
    knowsFormer: byRule,
  })
  const [who] = aliases
  const contacts = [...details, ...who.phones, ...who.emails]
  const without = (stored: unknown): unknown => aliases.reduce((rest, alias) => withoutPerson(rest, alias), stored)
  const forgetSubject = (kind: string, title: string): Promise<void> =>
    eraseSubjectFromAudit(tx, kind, title, pseudonym)
  for (const { erasing } of Object.values(ERASURES))
    await erasing?.(tx, eventIds, { personId, name, pseudonym, others: otherHomes, byRule, without, forgetSubject })
  await eraseMessages(tx, [...who.ids], contacts)
  await tx.heardFact.deleteMany({ where: { participationId: { in: [...who.ids] } } })
  await tx.heardFact.deleteMany({ where: { part: LAST_ADDRESS, key: { in: [...who.ids] } } })
  await tx.handMessage.deleteMany({ where: { participationId: { in: [...who.ids] } } })
  for (const id of personIds) await forgetPerson(tx, id)
  for (const alias of aliases) {
    // The office's own tasks name people who are on no list of it.
    await eraseFrom(tx, [...eventIds, OFFICE_ID], alias, details, byRule)
    // A bare name is taken out of other people's events only by somebody who may see them all.
    if (!byRule) await eraseFrom(tx, null, { ...alias, shared: alias.shared || !maySeeEvent(actor, null) }, [], byRule)
  }
  await eraseLookups(tx, contacts)
  await tx.invitation.deleteMany({ where: { participationId: { in: participationIds } } })
  await tx.revisedEntry.deleteMany({ where: { participationId: { in: participationIds } } })
  await tx.feedLink.deleteMany({ where: { kind: "PERSON", subjectId: person.personId } })
  await tx.linkCheck.deleteMany({ where: { holderId: { in: [...personIds] } } })
  await tx.occupancy.deleteMany({ where: { subjectKind: "PERSON", subjectId: person.personId } })
  // An unnamed guest is called after their host.
  await tx.$executeRaw`UPDATE "Person" SET name = replace(name, ${name}, ${pseudonym})
    WHERE id IN (SELECT "personId" FROM "Participation" WHERE "isUnnamed" AND "guestOfId" = ANY(${participationIds}))`
  await tx.participation.deleteMany({ where: { id: { in: participationIds } } })
  const { unit } = await tx.person.delete({ where: { id: person.personId } })
  await tx.erasure.createMany({ data: personIds.map((id) => ({ id, byRule })), skipDuplicates: true })
  await forgetUnusedUnit(tx, unit)
  await tx.event.updateMany({ where: { id: { in: [...eventIds] } }, data: { draftRevision: { increment: 1 } } })
  await writeAudit(tx, actor, {
    eventId,
    action: "person.erase",
    subject: { kind: "participation", id: participationId, title: who.pseudonym },
    after: { events: eventIds.length, files: copies.length },
  })
  return { pseudonym: who.pseudonym, copies }
}

/** `eventIds`: null for all events. `marks`: further texts that make a step or an entry of the audit log theirs. */
async function eraseFrom(
  tx: Tx,
  eventIds: readonly string[] | null,
  who: Erased,
  marks: readonly string[],
  byRule: boolean,
) {
  await eraseFromRecords(tx, eventIds, who, { byRule })
  await eraseSteps(tx, eventIds, who, [...who.ids, ...marks])
  await eraseFromAudit(tx, eventIds, who, marks)
}

/** Deletes sent and waiting messages to the person. */
const eraseMessages = (tx: Tx, participationIds: readonly string[], details: readonly string[]): Promise<number> =>
  tx.$executeRaw`
    DELETE FROM "OutboxMessage" WHERE EXISTS (
      SELECT 1 FROM (SELECT unnest(${[...participationIds, ...details]}::text[]) AS mark
        UNION ALL SELECT id FROM "PersonalLink" WHERE "participationId" = ANY(${[...participationIds]})) marks
      WHERE position(mark IN payload::text) > 0)`

/** What can still be taken back must not bring the person back. */
const eraseSteps = (
  tx: Tx,
  eventIds: readonly string[] | null,
  who: Erased,
  marks: readonly string[],
): Promise<number> =>
  tx.$executeRaw`
    DELETE FROM "Step" step WHERE ${inEvents(eventIds)}
      AND ${mentions(Prisma.sql`concat(words::text, data::text)`, who, marks)}`

/** 已删除人员 7: each number is given once. */
async function nextPseudonym(tx: Tx): Promise<string> {
  const [next] = await tx.$queryRaw<{ number: number }[]>`SELECT nextval('erased_person')::int AS number`
  return wordsFor(officeLocale(), "privacy")("pseudonym", { number: next?.number ?? 0 })
}
