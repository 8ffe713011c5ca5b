import { z } from "zod"
import type { EventHead } from "@/lib/core/events/schema"
import { UnitNames } from "@/lib/core/imports/rules/kinds/units"
import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { nameKey } from "@/lib/core/names/rules/normalise"
import type { PersonDescription } from "@/lib/core/names/rules/same-person"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { OfficePerson } from "../rules/import/known"
import type { ImportSituation } from "../rules/import/plan"
import { PERSON_FIELDS } from "../schema/fields"
import { personsNamed, personsReachedAt } from "./joinable"
import { keptInEvent } from "./kept-columns"
import { keptElsewhere } from "./kept-elsewhere"
import { ownPhoneFinder, personsNear } from "./near-persons"
import { listedPeople } from "./participants"
import { hasOwnUnits, unitsByOtherName } from "./unit-names"

const saidBefore = z.record(z.string(), z.string()).catch({})

/** The people of the directory whom these rows may mean, without those who are `listed`. `bodies`: whose list it is. */
export async function officePeopleNamed(
  tx: Tx,
  actor: Actor,
  described: readonly PersonDescription[],
  listed: readonly { personId: string }[],
  bodies: Prisma.BodyWhereInput,
): Promise<OfficePerson[]> {
  const onList = new Set(listed.map(({ personId }) => personId))
  const names = described.map(({ name }) => name)
  const named = await personsNamed(tx, actor, names)
  const known = new Set(named.map(({ name }) => nameKey(name)))
  const near = await personsNear(
    tx,
    actor,
    names.filter((name) => !known.has(nameKey(name))),
  )
  const byName = [...named, ...near.filter(({ name }) => !known.has(nameKey(name)))]
  const reached = await personsReachedAt(tx, actor, described, new Set(byName.map(({ id }) => id)))
  const people = [...byName, ...reached].filter(({ id }) => !onList.has(id))
  const members = await tx.bodyMember.findMany({ where: { body: bodies }, select: { personId: true } })
  const memberIds = new Set(members.map(({ personId }) => personId))
  return people.map((person) => ({ ...pick(person, PERSON_FIELDS), id: person.id, member: memberIds.has(person.id) }))
}

/** The units of the directory by all their names. */
export async function officeUnits(tx: Tx): Promise<UnitNames> {
  const units = await tx.unit.findMany({ select: { name: true } })
  return new UnitNames(new Map([...(await unitsByOtherName(tx)), ...units.map(({ name }) => [name, name] as const)]))
}

/** What every list of people asks the office. */
export async function officeReaders(
  tx: Tx,
  actor: Actor,
): Promise<Pick<ImportSituation, "ownPhoneOf" | "missingGlyphs">> {
  const coverage = printFontCoverage()
  return { ownPhoneOf: await ownPhoneFinder(tx, actor), missingGlyphs: (text) => missingGlyphs(text, coverage) }
}

/** The data an import into this event is compared with. `described`: the people of the file. */
export async function situationOf(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  described: readonly PersonDescription[],
): Promise<Omit<ImportSituation, "words" | "groups">> {
  const eventId = event.id
  const listed = await listedPeople(eventId, tx)
  const ownBody = { OR: [{ events: { some: { id: eventId } } }, { takenBy: { some: { eventId } } }] }
  const officePeople = await officePeopleNamed(tx, actor, described, listed, ownBody)
  const rows = await tx.participation.findMany({
    where: { eventId },
    select: { id: true, imported: true, standsForId: true, guestOfId: true, sessionsOnly: true },
  })
  const speakerIds = new Set(rows.filter(({ sessionsOnly }) => sessionsOnly).map(({ id }) => id))
  const personIds = [...listed.map(({ personId }) => personId), ...officePeople.map(({ id }) => id)]
  return {
    ...(await officeReaders(tx, actor)),
    of: "event",
    existing: listed.filter(({ id }) => !speakerIds.has(id)),
    speakers: listed.filter(({ id }) => speakerIds.has(id)),
    imported: new Map(rows.map((row) => [row.id, saidBefore.parse(row.imported)])),
    substitutes: new Set(rows.filter(({ standsForId, guestOfId }) => standsForId ?? guestOfId).map(({ id }) => id)),
    officePeople,
    units: hasOwnUnits(event) ? await officeUnits(tx) : new UnitNames(new Map()),
    readOnly: await keptElsewhere(tx, actor, eventId, personIds),
    keptColumns: await keptInEvent(tx, eventId),
  }
}
