import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import { openDraft } from "@/lib/core/events/store/draft"
import { unusedPersons } from "@/lib/core/events/store/unused-persons"
import { removeRows } from "@/lib/core/undo-steps/store/remove-rows"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { ON_LIST, placesWithPast } from "../queries/listing"
import { groupedPeople } from "../queries/participants"
import { stillListed } from "../rules/entry-kind"
import { noteLastAddresses } from "./addresses"
import type { EditRefusal } from "./edit"
import { endListing } from "./end-listing"
import { inParts } from "./in-parts"
import { keepListed } from "./keep"

/**
 * Removes people from the event, with their guests. Deletes their seats, places in scopes, receipts and links; their tasks lose their
 * owner. A person whom nothing else needs is deleted completely. During the event, somebody who has taken part only leaves
 * the list, and keeps their past. Undo brings all of it back. Refusals:
 * no_such_event, not_allowed, no_such_person, person_in_register.
 */
export const deleteParticipants = (actor: Actor, input: { eventId: string; ids: string[] }) =>
  inTransaction(async (tx) => {
    const where = { eventId: input.eventId, guestOfId: { in: input.ids }, id: { notIn: input.ids }, ...ON_LIST }
    const guests = await tx.participation.findMany({ where, select: { id: true } })
    return removeParticipants(tx, actor, { ...input, ids: [...input.ids, ...guests.map(({ id }) => id)] })
  })

/** Those who name one of these people as their partner name another of their party instead. That one keeps the link, which undo restores. */
const keepPartiesTogether = (tx: Tx, ids: readonly string[]): Promise<number> => tx.$executeRaw`
  UPDATE "Participation" member SET "partnerId" = heir.id
  FROM (SELECT gone.id AS "goneId", CASE WHEN gone."partnerId" <> ALL(${ids}::text[]) THEN gone."partnerId" ELSE min(rest.id) END AS id
    FROM "Participation" gone JOIN "Participation" rest ON rest."partnerId" = gone.id
    WHERE gone.id = ANY(${ids}::text[]) AND rest.id <> ALL(${ids}::text[]) GROUP BY gone.id) heir
  WHERE member."partnerId" = heir."goneId" AND member.id <> heir.id AND member.id <> ALL(${ids}::text[])`

/** deleteParticipants as part of a larger change, in the caller's transaction. `isUndo`: whoever joined during the event never did. */
export async function removeParticipants(
  tx: Tx,
  actor: Actor,
  input: { eventId: string; ids: readonly string[]; isUndo?: boolean },
  action = "people.delete",
): Promise<Outcome<{ removed: number }, EditRefusal>> {
  const opened = await openDraft(tx, actor, input.eventId, "people")
  if (!opened.ok) return opened
  const people = stillListed(await groupedPeople(input.eventId, tx, input.ids))
  if (people.length === 0 || people.length !== new Set(input.ids).size) return refuse({ code: "no_such_person" })
  const now = clock.now()
  const withPast = await placesWithPast(tx, input.eventId, input.ids, now)
  const leaving = withPast.filter(({ listedFrom }) => !input.isUndo || listedFrom === null).map(({ id }) => id)
  const deleted = input.ids.filter((id) => !leaving.includes(id))
  if ((await tx.register.count({ where: { eventId: input.eventId, memberIds: { hasSome: deleted } } })) > 0)
    return refuse({ code: "person_in_register" })
  await noteLastAddresses(tx, input.ids, now)
  await endListing(tx, input.eventId, leaving, now)
  await keepPartiesTogether(tx, deleted)
  await removeRows(tx, "Participation", deleted)
  const personIds = people.map(({ personId }) => personId)
  const unused = (await unusedPersons(tx, personIds)).map(({ id }) => id)
  await removeRows(tx, "Person", unused)
  const records = people.map(({ entryKind: _k, ...person }): AuditRecord => {
    const { id, personId: _, groupId: _g, groupShortName: _s, groupPosition: _p, standsForId: _f, ...before } = person
    const subject = { kind: "participation", id, title: before.name }
    return { eventId: input.eventId, action, subject, before }
  })
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
  await keepListed(tx, actor, input.eventId, people, "people_removed")
  return accept({ removed: people.length })
}
