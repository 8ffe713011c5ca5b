import { type AuditRecord, writeAudits } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { ON_LIST } from "../queries/listing"
import type { EventWrites, PlaceWrite } from "../rules/import/event-plan"
import { returningIn } from "../rules/import/event-plan"
import type { PersonWrite } from "../rules/import/plan"
import { groupKindOf, type PersonValues } from "../schema"
import { inParts } from "./in-parts"
import { insertParticipations } from "./insert"
import { participationData, personData } from "./person-data"
import { saveUnitContact } from "./placeholders"
import { type ChangedDetails, tellOtherEvents } from "./shared-details"
import { linkSpeakerTo } from "./speakers"
import { updatePersons } from "./update-persons"

type GroupIds = ReadonlyMap<string, string>
const groupIdKey = (kind: string, name: string): string => `${kind}\n${name}`

/** Creates the new groups after the existing ones. Returns the ids of all groups by kind and name. */
async function writeGroups(tx: Tx, eventId: string, plan: EventWrites): Promise<GroupIds> {
  const existing = await tx.group.findMany({
    where: { eventId },
    select: { id: true, kind: true, name: true, position: true },
  })
  let position = Math.max(0, ...existing.map((group) => group.position))
  const added = plan.newGroups.map(({ kind, name, shortName }) => ({
    id: newId(),
    eventId,
    kind,
    name,
    shortName,
    position: ++position,
  }))
  if (added.length > 0) await tx.group.createMany({ data: added })
  return new Map([...existing, ...added].map((group) => [groupIdKey(group.kind, group.name), group.id]))
}

const groupIdOf = (groups: GroupIds, values: PersonValues): string | null =>
  groups.get(groupIdKey(groupKindOf(values.category), values.groupName)) ?? null

/**
 * Creates the persons of these rows, and gives those who are known what the file says of them. Returns the rows with their
 * persons. `eventId`: the event whose list it is; "" = none.
 */
export async function writePersons<
  Write extends Pick<PersonWrite, "values" | "personId" | "kept" | "placeholder"> &
    Partial<Pick<PersonWrite, "changes">>,
>(tx: Tx, actor: Actor, eventId: string, create: readonly Write[]): Promise<(Write & { personId: string })[]> {
  // In the order of the file, which is all that a phone list says of rank.
  const ids = create.map(() => newId()).sort()
  const planned = create.map((row, at) => ({
    ...row,
    personId: row.personId ?? ids[at] ?? newId(),
    known: row.personId !== null,
  }))
  const people = planned
    .filter(({ known }) => !known)
    .map(({ values, personId, placeholder }) => ({
      id: personId,
      ...personData(values),
      isPlaceholder: placeholder !== undefined,
    }))
  for (const part of inParts(people)) await tx.person.createMany({ data: part })
  for (const { personId, values, placeholder } of planned) {
    if (!placeholder) continue
    const address = await saveUnitContact(tx, actor, values.unit, placeholder)
    await tx.person.update({ where: { id: personId }, data: address })
  }
  // For a person known from another event, the data in this file is newer.
  const renewed = planned.filter(({ known, kept }) => known && !kept)
  const stored = await tx.person.findMany({ where: { id: { in: renewed.map(({ personId }) => personId) } } })
  const storedOf = new Map(stored.map((person): [string, Readonly<Record<string, unknown>>] => [person.id, person]))
  const changed: ChangedDetails[] = []
  for (const { values, personId, changes } of renewed) {
    const announced = new Set<string>(changes?.map(({ field }) => field))
    const known = storedOf.get(personId) ?? {}
    const given = Object.entries(personData(values)).filter(
      ([field, value]) => (value !== "" || announced.has(field)) && value !== null && value !== known[field],
    )
    if (given.length === 0) continue
    const after = Object.fromEntries(given)
    const before = Object.fromEntries(given.map(([field]) => [field, known[field]]))
    changed.push({ personId, name: values.name, before, after })
  }
  await updatePersons(tx, eventId, changed)
  await tellOtherEvents(tx, actor, eventId, changed)
  return planned
}

async function writeCreates(
  tx: Tx,
  actor: Actor,
  eventId: string,
  create: readonly PlaceWrite[],
  groups: GroupIds,
): Promise<string[]> {
  for (const { speaker, personId } of create)
    if (speaker && personId && personId !== speaker.personId) await linkSpeakerTo(tx, speaker, personId)
  const participations = (await writePersons(tx, actor, eventId, create)).map(
    ({ values, personId, said, listNumber, keptColumns }) => ({
      id: newId(),
      eventId,
      personId,
      groupId: groupIdOf(groups, values),
      ...participationData(values),
      listNumber: listNumber ?? 0,
      imported: said,
      keptColumns: keptColumns ?? [],
    }),
  )
  return (await insertParticipations(tx, eventId, participations)).map(({ id }) => id)
}

async function writeUpdates(
  tx: Tx,
  actor: Actor,
  eventId: string,
  people: readonly PlaceWrite[],
  groups: GroupIds,
): Promise<void> {
  const records: AuditRecord[] = []
  const renewed: ChangedDetails[] = []
  for (const { listed: person, values, changes, said } of people) {
    if (!person || changes.length === 0) continue
    const fields = new Set<string>(changes.map(({ field }) => field))
    const changed = (data: object) => Object.fromEntries(Object.entries(data).filter(([field]) => fields.has(field)))
    const ofPerson = changed(personData(values))
    const ofParticipation = changed(participationData(values))
    // A new category may require the other kind of group with the same name.
    const moved = fields.has("groupName") || (fields.has("category") && "groupName" in said)
    const group = moved ? { groupId: groupIdOf(groups, values) } : {}
    if (Object.keys(ofPerson).length > 0) {
      const { personId, name } = person
      renewed.push({ personId, name, before: changed(personData(person)), after: ofPerson })
    }
    await tx.participation.update({ where: { id: person.id }, data: { ...ofParticipation, ...group } })
    records.push({
      eventId,
      action: "people.import_update",
      subject: { kind: "participation", id: person.id, title: person.name },
      before: Object.fromEntries(changes.map(({ field, from }) => [field, from])),
      after: Object.fromEntries(changes.map(({ field, to }) => [field, to])),
    })
  }
  await updatePersons(tx, eventId, renewed)
  for (const part of inParts(records)) await writeAudits(tx, actor, part)
  await tellOtherEvents(tx, actor, eventId, renewed)
}

/** Keeps numbers and further columns, and what the file says, so that the next import knows what was entered by hand since. */
async function writeSaid(tx: Tx, people: readonly PlaceWrite[]): Promise<void> {
  const rows = people.map(({ listed, said, listNumber, keptColumns }) => ({
    id: listed?.id,
    said,
    listNumber,
    keptColumns,
  }))
  if (rows.length > 0)
    await tx.$executeRaw`
      UPDATE "Participation" p SET imported = p.imported || v.said, "listNumber" = coalesce(v."listNumber", p."listNumber"),
        "keptColumns" = coalesce(v."keptColumns", p."keptColumns")
      FROM jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) AS v(id text, said jsonb, "listNumber" int, "keptColumns" jsonb)
      WHERE p.id = v.id AND (NOT p.imported @> v.said OR v."listNumber" IS NOT NULL OR v."keptColumns" IS NOT NULL)`
}

/** Sorts people by the surnames of the file. A spelling that is stored already stays, because the office may have chosen it. */
async function writeSpellings(
  tx: Tx,
  eventId: string,
  spellings: readonly (readonly [id: string, spelling: string])[],
): Promise<void> {
  if (spellings.length > 0)
    await tx.$executeRaw`
      UPDATE "Event" SET settings = jsonb_set(settings, '{sortAs}',
        ${JSON.stringify(Object.fromEntries(spellings))}::jsonb || coalesce(settings -> 'sortAs', '{}'))
      WHERE id = ${eventId}`
}

/** Writes a plan in the caller's transaction. Returns the participation ids of its people, in their order. */
export async function writeImport(tx: Tx, actor: Actor, eventId: string, plan: EventWrites): Promise<string[]> {
  const groups = await writeGroups(tx, eventId, plan)
  const onList = plan.people.filter(({ listed }) => listed !== null)
  const created = await writeCreates(
    tx,
    actor,
    eventId,
    plan.people.filter(({ listed }) => listed === null),
    groups,
  )
  await writeUpdates(tx, actor, eventId, onList, groups)
  await writeSaid(tx, onList)
  const returning = returningIn(onList).map(({ id }) => id)
  if (returning.length > 0) await tx.participation.updateMany({ where: { id: { in: returning } }, data: ON_LIST })
  const added = created.values()
  const ids = plan.people.map(({ listed }) => listed?.id ?? added.next().value ?? "")
  await writeSpellings(
    tx,
    eventId,
    plan.people.flatMap(({ sortAs }, at) => (sortAs ? [[ids[at] ?? "", sortAs] as const] : [])),
  )
  return ids
}
