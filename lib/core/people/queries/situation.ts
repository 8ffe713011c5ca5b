import { z } from "zod"
import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { nameKey } from "@/lib/core/names/rules/normalise"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { OfficePerson } from "../rules/import/known"
import type { ImportSituation } from "../rules/import/plan"
import { personsNamed } from "./joinable"
import { keptElsewhere } from "./kept-elsewhere"
import { ownPhoneFinder, personsNear } from "./near-persons"
import { groupsOf, listedPeople } from "./participants"
import { hasOwnUnits, unitsByOtherName } from "./unit-names"

const saidBefore = z.record(z.string(), z.string()).catch({})

/** The people of the directory whom rows of these names may mean, without those who are `listed`. `bodies`: whose list it is. */
export async function officePeopleNamed(
  tx: Tx,
  actor: Actor,
  names: readonly string[],
  listed: readonly { personId: string }[],
  bodies: Prisma.BodyWhereInput,
): Promise<OfficePerson[]> {
  const onList = new Set(listed.map(({ personId }) => personId))
  const named = await personsNamed(tx, actor, names)
  const known = new Set(named.map(({ name }) => nameKey(name)))
  const near = await personsNear(
    tx,
    actor,
    names.filter((name) => !known.has(nameKey(name))),
  )
  const people = [...named, ...near.filter(({ name }) => !known.has(nameKey(name)))].filter(({ id }) => !onList.has(id))
  const members = await tx.bodyMember.findMany({ where: { body: bodies }, select: { personId: true } })
  const memberIds = new Set(members.map(({ personId }) => personId))
  return people.map(({ id, name, phone, unit, post, sex }) => ({
    id,
    name,
    phone,
    unit,
    post,
    sex,
    member: memberIds.has(id),
  }))
}

/** The data an import into this event is compared with. `names`: the names in the file. */
export async function situationOf(
  actor: Actor,
  eventId: string,
  names: readonly string[],
  tx: Tx,
): Promise<ImportSituation> {
  const coverage = printFontCoverage()
  const existing = await listedPeople(eventId, tx)
  const groups = await groupsOf(eventId, tx)
  const ownBody = { OR: [{ events: { some: { id: eventId } } }, { takenBy: { some: { eventId } } }] }
  const officePeople = await officePeopleNamed(tx, actor, names, existing, ownBody)
  const rows = await tx.participation.findMany({ where: { eventId }, select: { id: true, imported: true } })
  const imported = new Map(rows.map((row) => [row.id, saidBefore.parse(row.imported)]))
  const personIds = [...existing.map(({ personId }) => personId), ...officePeople.map(({ id }) => id)]
  const kept = await keptElsewhere(tx, actor, eventId, personIds)
  const event = await tx.event.findUnique({ where: { id: eventId }, select: { kind: true } })
  const units = event && hasOwnUnits(event) ? await unitsByOtherName(tx) : undefined
  return {
    existing,
    imported,
    groups,
    officePeople,
    units,
    ownPhoneOf: await ownPhoneFinder(tx, actor),
    rolesIn: "event",
    kept,
    missingGlyphs: (text) => missingGlyphs(text, coverage),
  }
}
