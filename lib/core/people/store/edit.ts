import { type AuditRecord, writeAudit, writeAudits } from "@/lib/core/audit/store"
import { wordsOf } from "@/lib/core/contracts/words"
import { type DraftRefusal, openDraft } from "@/lib/core/events/store/draft"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { MadeStep } from "@/lib/core/undo-steps/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { knownPerson } from "../queries/joinable"
import { keptElsewhere } from "../queries/kept-elsewhere"
import { ON_LIST } from "../queries/listing"
import { type GroupedPerson, groupedPeople } from "../queries/participants"
import { readRequestedPlaces } from "../queries/placeholders"
import { loadReplacedHeads } from "../queries/replaced-heads"
import { findTaskOwner } from "../queries/task-owner"
import { hasOwnUnits, withUnitMeant } from "../queries/unit-names"
import { cleanValues, type ValueRefusal } from "../rules/clean"
import { isPlaceholder } from "../rules/entry-kind"
import type { DetailsEdit } from "../rules/former-posts"
import { isHead, roleNamedBy } from "../rules/heads"
import type { ListedPerson, ParticipantInput, ParticipantPatch } from "../schema"
import { PARTICIPATION_FIELDS, PERSON_FIELDS } from "../schema/fields"
import { ANSWERED_FIELDS } from "../schema/origins"
import { inParts } from "./in-parts"
import { insertParticipation } from "./insert"
import { keepListed, keepPatch, keepPeople } from "./keep"
import { writeKeptColumns } from "./kept-columns"
import { filledFields, forgetOrganiserOrigins, recordOrigins, sourceOf } from "./origins"
import { participationData, personData } from "./person-data"
import { type AmbiguousUnit, addRequestedPlaces } from "./placeholders"
import { askAboutVote } from "./regrouped"
import { tellOtherEvents } from "./shared-details"
import { findSpeaker } from "./speakers"
import { updatePersons } from "./update-persons"

export type EditRefusal =
  | DraftRefusal
  | { readonly code: "person_in_register" }
  | ValueRefusal
  | AmbiguousUnit
  | { readonly code: "no_such_person" }
  | { readonly code: "no_such_group" }
  | { readonly code: "units_unknown"; readonly name: string }
  | { readonly code: "place_awaits_name" }
  | { readonly code: "already_listed"; readonly name: string }
  | { readonly code: "details_elsewhere"; readonly name: string }

/** The name of the group, "" for none, null when the event has no such group. */
async function groupNameOf(tx: Tx, eventId: string, groupId: string): Promise<string | null> {
  if (groupId === "") return ""
  const group = await tx.group.findFirst({ where: { id: groupId, eventId }, select: { name: true } })
  return group?.name ?? null
}

/**
 * Adds a person by hand. An existing person of the office is reused only when name and phone are both equal and the
 * actor may join them; `kept`: that person's own details belong to other events too, which the actor may not edit, and
 * stay as they are. Refuses somebody who is already in the event. Refusals: no_such_event, not_allowed, no_such_group,
 * already_listed, name_empty, phone_wrong.
 */
export const createParticipant = (actor: Actor, input: ParticipantInput & { eventId: string }) =>
  inTransaction((tx) => addParticipant(tx, actor, input))

/** createParticipant as part of a larger change, in the caller's transaction. */
export async function addParticipant(
  tx: Tx,
  actor: Actor,
  input: ParticipantInput & { eventId: string },
): Promise<Outcome<{ id: string; kept: boolean; furtherIds?: string[] }, EditRefusal>> {
  const opened = await openDraft(tx, actor, input.eventId, "people")
  if (!opened.ok) return opened
  const cleaned = cleanValues(hasOwnUnits(opened.value.event) ? await withUnitMeant(tx, input) : input)
  if (!cleaned.ok) return cleaned
  const values = cleaned.value
  const { eventId } = input
  if ((await groupNameOf(tx, eventId, values.groupId)) === null) return refuse({ code: "no_such_group" })
  const request = readRequestedPlaces(opened.value.event, { ...values, name: input.name })
  if (request) {
    const places = await addRequestedPlaces(tx, actor, request, values)
    if (!places.ok) return places
    const ids = places.value
    if (!ids[0]) return refuse({ code: "units_unknown", name: request.unit })
    await keepListed(tx, actor, eventId, await groupedPeople(eventId, tx, ids), "people_added")
    return accept({ id: ids[0], kept: false, ...(ids.length > 1 && { furtherIds: ids.slice(1) }) })
  }
  const known =
    (await knownPerson(tx, actor, eventId, values)) ??
    (await findTaskOwner(tx, eventId, values)) ??
    (await findSpeaker(tx, eventId, values.name))
  if (
    known &&
    (await tx.participation.findFirst({
      where: { eventId, personId: known.id, sessionsOnly: false, ...ON_LIST },
      select: { id: true },
    }))
  )
    return refuse({ code: "already_listed", name: values.name })
  const kept = known !== null && (await keptElsewhere(tx, actor, eventId, [known.id])).has(known.id)
  const person = known ?? (await tx.person.create({ data: personData(values) }))
  if (known && !kept) {
    // A field that was left empty says nothing of a person who is known.
    const after = pick(
      values,
      PERSON_FIELDS.filter((field) => values[field]),
    )
    await updatePersons(tx, eventId, [{ personId: known.id, after }])
    await tellOtherEvents(tx, actor, eventId, [
      { personId: known.id, name: known.name, before: personData(known), after: { ...personData(known), ...after } },
    ])
  }
  const groupId = values.groupId || null
  const row = await insertParticipation(tx, { eventId, personId: person.id, groupId, ...participationData(values) })
  await recordOrigins(tx, filledFields(row.id, values), sourceOf(actor), clock.now())
  const subject = { kind: "participation", id: row.id, title: values.name }
  await writeAudit(tx, actor, { eventId, action: "people.create", subject, after: { ...values } })
  // Details that were changed for other events, too, would stay behind.
  if (!known || kept) await keepListed(tx, actor, eventId, await groupedPeople(eventId, tx, [row.id]), "people_added")
  if (groupId) await keepOneHead(tx, actor, eventId, [row.id], [])
  return accept({ id: row.id, kept })
}

const shown = (person: ListedPerson, patch: object) =>
  Object.fromEntries(
    Object.keys(patch).map((field) => [
      field,
      field === "groupId" ? person.groupName : person[field as keyof ListedPerson],
    ]),
  )

/** Somebody else of the event who would have the same name and phone. */
export async function twinOf(tx: Tx, eventId: string, person: ListedPerson, patch: ParticipantPatch): Promise<boolean> {
  const { name = person.name, phone = person.phone } = patch
  if (phone === "") return false
  const other = { name, phone, id: { not: person.personId }, participations: { some: { eventId } } }
  return (await tx.person.findFirst({ where: other, select: { id: true } })) !== null
}

/**
 * Applies a patch to people of one event, with one audit row per changed person. Returns the number of changed people, and
 * how it is taken back.
 */
export async function patchPeople(
  tx: Tx,
  actor: Actor,
  eventId: string,
  people: readonly GroupedPerson[],
  patch: ParticipantPatch,
  action = "people.update",
  edit: DetailsEdit = action === "people.undo" ? "undo" : "change",
): Promise<Outcome<{ changed: number; made: MadeStep }, EditRefusal>> {
  const { groupId, ...rest } = patch
  const groupName = groupId === undefined ? undefined : await groupNameOf(tx, eventId, groupId)
  if (groupName === null) return refuse({ code: "no_such_group" })
  const wanted = Object.entries(rest)
  const changed = people.filter(
    (person) =>
      wanted.some(([field, value]) => person[field as keyof ListedPerson] !== value) ||
      (groupName !== undefined && person.groupName !== groupName),
  )
  if (changed.length === 0) return accept({ changed: 0, made: null })
  if (
    changed.some(
      (person) =>
        isPlaceholder(person) &&
        (patch.name ?? person.name) !== person.name &&
        patch.name !== (patch.unit ?? person.unit),
    )
  )
    return refuse({ code: "place_awaits_name" })
  const wantedOf = (fields: readonly string[]) => Object.fromEntries(wanted.filter(([field]) => fields.includes(field)))
  const ofPerson = wantedOf(PERSON_FIELDS)
  const ofParticipation = {
    ...wantedOf(PARTICIPATION_FIELDS),
    ...(groupId === undefined ? {} : { groupId: groupId || null }),
  }
  const ids = changed.map(({ id }) => id)
  if (Object.keys(ofPerson).length > 0) {
    const renewed = changed.filter((person) =>
      Object.entries(ofPerson).some(([field, value]) => person[field as keyof ListedPerson] !== value),
    )
    const kept = await keptElsewhere(
      tx,
      actor,
      eventId,
      renewed.map(({ personId }) => personId),
    )
    const first = renewed.find(({ personId }) => kept.has(personId))
    if (first) return refuse({ code: "details_elsewhere", name: first.name })
    const details = renewed.map((person) => ({
      personId: person.personId,
      name: person.name,
      after: ofPerson,
      before: Object.fromEntries(Object.keys(ofPerson).map((field) => [field, person[field as keyof ListedPerson]])),
    }))
    await updatePersons(tx, eventId, details, edit)
    await tellOtherEvents(tx, actor, eventId, details)
  }
  if (Object.keys(ofParticipation).length > 0)
    await tx.participation.updateMany({ where: { id: { in: ids } }, data: ofParticipation })
  const answers = changed.flatMap((person) =>
    ANSWERED_FIELDS.filter((key) => key in patch && patch[key] !== person[key]).map((key) => ({ id: person.id, key })),
  )
  if (edit === "undo") await forgetOrganiserOrigins(tx, answers)
  else await recordOrigins(tx, answers, sourceOf(actor), clock.now())
  const after = { ...rest, ...(groupName === undefined ? {} : { groupId: groupName }) }
  const records = changed.map((person): AuditRecord => {
    const subject = { kind: "participation", id: person.id, title: person.name }
    return { eventId, action, subject, before: shown(person, after), after }
  })
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
  const made = await keepPatch(tx, actor, eventId, changed, patch)
  const isOfGroup = ["groupId", "duty", "groupRole"].some((field) => field in patch)
  if (edit === "change" && isOfGroup) await keepOneHead(tx, actor, eventId, ids, changed.filter(isHead))
  return accept({ changed: changed.length, made })
}

/** Ends the role of the heads that these people have replaced. */
async function keepOneHead(
  tx: Tx,
  actor: Actor,
  eventId: string,
  ids: readonly string[],
  wereHeads: readonly GroupedPerson[],
): Promise<void> {
  const say = wordsOf("people")
  for (const person of await loadReplacedHeads(tx, eventId, ids, wereHeads)) {
    await patchPeople(tx, actor, eventId, [person], {
      duty: roleNamedBy(person.duty) ? "" : person.duty,
      groupRole: null,
    })
    const line = say((t) => t("oneHead.line", { name: person.name, group: person.groupName }))
    askFirst(tx, [{ title: say((t) => t("oneHead.title")), lines: [line] }])
  }
}

/**
 * Changes fields of one person (from the form or an edited cell). Returns the patch as stored. Refusals as in
 * createParticipant, no_such_person, and details_elsewhere: the person's own details belong to another event too, whose
 * people the actor may not edit.
 */
export const updateParticipant = (actor: Actor, input: PatchInput & { keptColumns?: KeptColumns }) =>
  inTransaction(async (tx) => {
    await askAboutVote(tx, input.eventId, [input.id], input.patch)
    const patched = await patchParticipant(tx, actor, input)
    if (patched.ok && input.keptColumns?.length) {
      const change = await writeKeptColumns(tx, actor, input, input.keptColumns)
      if (change) await keepPeople(tx, actor, input.eventId, "person_changed", [change])
    }
    return patched
  })

type PatchInput = { eventId: string; id: string; patch: ParticipantPatch }

/** updateParticipant as part of a larger change, in the caller's transaction. */
export async function patchParticipant(
  tx: Tx,
  actor: Actor,
  input: PatchInput,
  edit: DetailsEdit = "change",
): Promise<Outcome<{ changed: number; made: MadeStep; patch: ParticipantPatch }, EditRefusal>> {
  const opened = await openDraft(tx, actor, input.eventId, "people")
  if (!opened.ok) return opened
  const [person] = await groupedPeople(input.eventId, tx, [input.id])
  if (!person) return refuse({ code: "no_such_person" })
  const cleaned = cleanValues(hasOwnUnits(opened.value.event) ? await withUnitMeant(tx, input.patch) : input.patch)
  if (!cleaned.ok) return cleaned
  if (await twinOf(tx, input.eventId, person, cleaned.value))
    return refuse({ code: "already_listed", name: cleaned.value.name ?? person.name })
  const written = await patchPeople(tx, actor, input.eventId, [person], cleaned.value, "people.update", edit)
  return written.ok ? accept({ ...written.value, patch: cleaned.value }) : written
}

/**
 * Sets the same category, group, duty, diet … for several people. `changed` = the number of people whose data changed.
 */
export const bulkUpdate = (actor: Actor, input: { eventId: string; ids: string[]; patch: ParticipantPatch }) =>
  inTransaction<Outcome<{ changed: number; made: MadeStep }, EditRefusal>>(async (tx) => {
    const opened = await openDraft(tx, actor, input.eventId, "people")
    if (!opened.ok) return opened
    const people = await groupedPeople(input.eventId, tx, input.ids)
    if (people.length !== new Set(input.ids).size) return refuse({ code: "no_such_person" })
    await askAboutVote(tx, input.eventId, input.ids, input.patch)
    return patchPeople(tx, actor, input.eventId, people, input.patch)
  })
