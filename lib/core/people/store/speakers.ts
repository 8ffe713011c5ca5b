import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { unusedPersons } from "@/lib/core/events/store/unused-persons"
import { untitledKey } from "@/lib/core/names/rules/same-person"
import { referredTo, removeRows } from "@/lib/core/undo-steps/store/remove-rows"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { possibleCategories } from "../rules/categories"
import { inParts } from "./in-parts"

const auditRecord = (eventId: string, action: string, id: string, name: string): AuditRecord => ({
  eventId,
  action,
  subject: { kind: "participation", id, title: name },
})

/** Lists people whom only the programme names, without an address. Returns their participation ids. Callers check permissions. */
export async function addSpeakers(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  speakers: readonly { readonly name: string; readonly unit: string }[],
  sessionsOnly = true,
): Promise<string[]> {
  const eventId = event.id
  const category = possibleCategories(assemblyOf(event)).includes("SPEAKER") ? "SPEAKER" : "INVITED"
  // Sorted ids keep the list in the programme's order.
  const ids = speakers.map(() => newId()).sort()
  const rows = speakers.map(({ name, unit }, at) => ({ id: ids[at] ?? newId(), personId: newId(), name, unit }))
  for (const part of inParts(rows)) {
    await tx.person.createMany({ data: part.map(({ personId, name, unit }) => ({ id: personId, name, unit })) })
    await tx.participation.createMany({
      data: part.map(({ id, personId }) => ({ id, personId, eventId, category, sessionsOnly })),
    })
    await writeAudits(
      tx,
      actor,
      part.map(({ id, name, unit }) => ({ ...auditRecord(eventId, "people.create", id, name), after: { name, unit } })),
    )
  }
  return ids
}

/**
 * Deletes those of these people who were listed only for sessions that no longer name them, such as a misspelt speaker. Somebody
 * stays who has been given an address or a task, or who is in a version and may have to be told. The next undo step keeps the rows.
 */
export async function removeUnusedSpeakers(
  tx: Tx,
  actor: Actor,
  eventId: string,
  ids: readonly string[],
): Promise<boolean> {
  const found = await tx.$queryRaw<{ id: string; personId: string; name: string }[]>`
    SELECT place.id, place."personId", person.name FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    WHERE place.id = ANY(${[...ids]}::text[]) AND place."sessionsOnly" AND person.email = '' AND person.phone = ''
      AND NOT EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = ${eventId}
        AND snapshot -> 'people' @> jsonb_build_array(jsonb_build_object('id', place.id)))`
  if (found.length === 0) return false
  const needed = await referredTo(
    tx,
    "Participation",
    found.map(({ id }) => id),
    ["SeatAssignment"],
  )
  const unused = found.filter(({ id }) => !needed.includes(id))
  // They hold nothing that a handler would have to pass on, so their removal is no change of the plan.
  const [watch] = await tx.$queryRaw<{ state: string }[]>`
    SELECT coalesce(current_setting('huiwu.editing', true), 'off') AS state, set_config('huiwu.editing', 'off', true)`
  await removeRows(
    tx,
    "Participation",
    unused.map(({ id }) => id),
  )
  await tx.$executeRaw`SELECT set_config('huiwu.editing', ${watch?.state ?? "off"}, true)`
  const persons = await unusedPersons(
    tx,
    unused.map(({ personId }) => personId),
  )
  await removeRows(
    tx,
    "Person",
    persons.map(({ id }) => id),
  )
  for (const part of inParts(unused))
    await writeAudits(
      tx,
      actor,
      part.map(({ id, name }) => ({ ...auditRecord(eventId, "people.delete", id, name), before: { name } })),
    )
  return unused.length > 0
}

/** Makes the entry of a programme's speaker that of a person of the directory, whom a list has shown them to be. */
export async function linkSpeakerTo(
  tx: Tx,
  speaker: { id: string; personId: string },
  personId: string,
): Promise<void> {
  await tx.participation.update({ where: { id: speaker.id }, data: { personId } })
  const unused = await unusedPersons(tx, [speaker.personId])
  await tx.person.deleteMany({ where: { id: { in: unused.map(({ id }) => id) } } })
}

/** The only person of this name whom the event lists just for their own sessions. */
export async function findSpeaker(tx: Tx, eventId: string, name: string): Promise<Prisma.PersonModel | null> {
  const speakers = await tx.person.findMany({ where: { participations: { some: { eventId, sessionsOnly: true } } } })
  const [person, another] = speakers.filter((known) => untitledKey(known.name) === untitledKey(name))
  return person && !another ? person : null
}
