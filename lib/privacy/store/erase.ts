import { writeAudit } from "@/lib/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { handOutsAbout } from "../queries/hand-outs"
import { type PersonRefusal, type WholePerson, wholePersonFor } from "../queries/person"
import type { Erased } from "../rules/without-person"
import type { ErasedPerson, PersonAsk } from "../schema"
import { eraseFromAudit } from "./erase-audit"
import { eraseFromRecords } from "./erase-records"

/**
 * Erases a person in every event: their data, seats, answers, links and appointments go. Published versions, releases and what is
 * known of prints name a pseudonym instead, and the audit log keeps what happened without the values. Returns the files and
 * prints that are outside and have to be destroyed by hand. An account of the person stays. Refusals: see wholePersonFor.
 */
export const erasePerson = (actor: Actor, ask: PersonAsk): Promise<Outcome<ErasedPerson, PersonRefusal>> =>
  inTransaction<Outcome<ErasedPerson, PersonRefusal>>(
    async (tx) => {
      // Writers of an event take turns; several events are locked in one order.
      await tx.$queryRaw`SELECT id FROM "Event" WHERE id IN (SELECT other."eventId" FROM "Participation" own
        JOIN "Participation" other ON other."personId" = own."personId" WHERE own.id = ${ask.participationId})
        ORDER BY id FOR UPDATE`
      const found = await wholePersonFor(actor, ask, tx)
      return found.ok ? accept(await erase(tx, actor, ask, found.value)) : found
    },
    { timeoutMs: 120_000 },
  )

async function erase(tx: Tx, actor: Actor, { eventId, participationId }: PersonAsk, person: WholePerson) {
  const participationIds = person.participations.map(({ id }) => id)
  const eventIds = person.participations.map((one) => one.eventId)
  const copies = await handOutsAbout(participationIds, tx)
  const who: Erased = {
    ids: new Set([person.personId, ...participationIds]),
    name: person.name,
    pseudonym: await nextPseudonym(tx),
    shared: await isShared(tx, person),
  }
  const details = await detailsOf(tx, person.personId)
  await eraseFromRecords(tx, eventIds, who)
  await eraseSteps(tx, eventIds, [...who.ids, ...details, ...(who.shared ? [] : [who.name])])
  await eraseFromAudit(tx, eventIds, who, details)
  await eraseMessages(tx, participationIds, details)
  await tx.invitation.deleteMany({ where: { participationId: { in: participationIds } } })
  await tx.feedLink.deleteMany({ where: { kind: "PERSON", subjectId: person.personId } })
  await tx.occupancy.deleteMany({ where: { subjectKind: "PERSON", subjectId: person.personId } })
  await tx.participation.deleteMany({ where: { id: { in: participationIds } } })
  await tx.person.delete({ where: { id: person.personId } })
  await tx.event.updateMany({ where: { id: { in: eventIds } }, data: { draftRevision: { increment: 1 } } })
  await writeAudit(tx, actor, {
    eventId,
    action: "person.erase",
    subject: { kind: "participation", id: participationId, title: who.pseudonym },
    after: { events: eventIds.length, files: copies.length },
  })
  return { pseudonym: who.pseudonym, copies }
}

/** True when the name alone does not say whom a text means: others have it, or it is a part of theirs. */
const isShared = async (tx: Tx, { personId, name }: WholePerson): Promise<boolean> =>
  name.length < 2 || (await tx.person.count({ where: { name: { contains: name }, id: { not: personId } } })) > 0

/** Deletes sent and waiting messages to the person. */
const eraseMessages = (tx: Tx, participationIds: readonly string[], details: readonly string[]): Promise<number> =>
  tx.$executeRaw`
    DELETE FROM "OutboxMessage" WHERE EXISTS (
      SELECT 1 FROM (SELECT unnest(${[...participationIds, ...details]}::text[]) AS mark
        UNION ALL SELECT id FROM "PersonalLink" WHERE "participationId" = ANY(${[...participationIds]})) marks
      WHERE position(mark IN payload::text) > 0)`

/** What can still be taken back must not bring the person back. */
const eraseSteps = (tx: Tx, eventIds: readonly string[], marks: readonly string[]): Promise<number> =>
  tx.$executeRaw`
    DELETE FROM "Step" step WHERE "eventId" = ANY(${[...eventIds]}) AND EXISTS (
      SELECT 1 FROM unnest(${[...marks]}::text[]) AS mark WHERE position(mark IN concat(words::text, data::text)) > 0)`

/** 已删除人员 7: each number is given once. */
async function nextPseudonym(tx: Tx): Promise<string> {
  const [next] = await tx.$queryRaw<{ number: number }[]>`SELECT nextval('erased_person')::int AS number`
  return wordsFor("zh-CN", "privacy")("pseudonym", { number: next?.number ?? 0 })
}

/** What identifies the person in any text, whoever else has the same name. */
async function detailsOf(tx: Tx, id: string): Promise<string[]> {
  const { phone, email } = await tx.person.findUniqueOrThrow({ where: { id }, select: { phone: true, email: true } })
  return [phone, email].filter((detail) => detail.length >= 6)
}
