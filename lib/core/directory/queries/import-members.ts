import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { ownPhoneFinder } from "@/lib/core/people/queries/near-persons"
import { officePeopleNamed } from "@/lib/core/people/queries/situation"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import { saidBy } from "@/lib/core/people/rules/import/changes"
import { planDigest } from "@/lib/core/people/rules/import/digest"
import { notesOfPeople } from "@/lib/core/people/rules/import/notes"
import { type ImportSituation, namesIn, planImport } from "@/lib/core/people/rules/import/plan"
import { chosenSheets, guessSheets } from "@/lib/core/people/rules/import/sheets"
import { groupKindOf } from "@/lib/core/people/schema"
import { BLANK_PERSON, FIELD_NAMES, PERSON_FIELDS } from "@/lib/core/people/schema/fields"
import { personData } from "@/lib/core/people/store/person-data"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview, SheetChoice } from "@/lib/kernel/sheets/import"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { directoryColumns } from "../rules/columns"
import { withListNumbers } from "../rules/list-numbers"
import { PLACE_FIELDS, valuesOfPlace } from "../rules/member-values"
import type { BodyHead } from "../schema/body"
import { bodyFor, holdsOn } from "./bodies"
import { type PlannedWithPhones, plannedOfficePhones } from "./office-phones"
import { readOnlyPersons } from "./person"
import { officeDay } from "./today"

/** `fromDay`: the first day of those who are new; "" = since the body began. */
export type MembersFile = { bodyId: string; fromDay: string; file: SpreadsheetFile; choices: ImportChoices | null }
/** `missing`: members who are not in the file. */
export type MembersPreview = ImportPreview & { missing: string[] }

/** A body's members who have not left, as the import of people reads a list. */
export async function situationOfBody(
  tx: Tx,
  actor: Actor,
  bodyId: string,
  names: readonly string[],
  today: string,
): Promise<ImportSituation> {
  const members = await tx.bodyMember.findMany({
    where: { bodyId, OR: holdsOn(today).OR },
    include: { person: true },
    orderBy: { id: "asc" },
  })
  const existing = members.map((member) => {
    return {
      ...BLANK_PERSON,
      ...personData(member.person),
      ...valuesOfPlace(member),
      id: member.id,
      personId: member.personId,
    }
  })
  const delegations = new Map(
    members
      .filter(({ delegation }) => delegation)
      .map((member) => [`${groupKindOf(member.category)} ${member.delegation}`, member]),
  )
  const officePeople = await officePeopleNamed(tx, actor, names, existing, { id: bodyId })
  const coverage = printFontCoverage()
  return {
    existing,
    // A body remembers no earlier file: the preview shows every difference as a change.
    imported: new Map(existing.map((person) => [person.id, saidBy(person, new Set(FIELD_NAMES))])),
    groups: [...delegations].map(([id, { category, delegation: name }], position) => ({
      id,
      kind: groupKindOf(category),
      name,
      shortName: name,
      position,
    })),
    officePeople,
    ownPhoneOf: await ownPhoneFinder(tx, actor),
    units: await unitsByOtherName(tx),
    kept: await readOnlyPersons(tx, actor, [
      ...existing.map(({ personId }) => personId),
      ...officePeople.map(({ id }) => id),
    ]),
    missingGlyphs: (text) => missingGlyphs(text, coverage),
    fields: [...PERSON_FIELDS, ...PLACE_FIELDS, "listNumber"],
  }
}

/** Compares a file with a body as stored in `tx`. Callers check the right. */
export async function plannedMembers(
  tx: Tx,
  actor: Actor,
  body: BodyHead,
  { file, choices }: MembersFile,
  now: Date,
): Promise<Outcome<PlannedWithPhones>> {
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const guessed = (): SheetChoice[] => guessSheets(read.value).map((sheet) => directoryColumns(sheet, read.value, body))
  const sheets = chosenSheets(read.value, choices?.sheets ?? guessed())
  const situation = await situationOfBody(tx, actor, body.id, namesIn(read.value, sheets), await officeDay(now, tx))
  const plan = planImport(read.value, sheets, choices?.resolutions ?? {}, { ...situation, rolesIn: "body" })
  const members = await tx.bodyMember.findMany({
    where: { id: { in: situation.existing.map(({ id }) => id) } },
    select: { id: true, listNumber: true },
  })
  const numbered = withListNumbers(plan, members)
  const phones = await plannedOfficePhones(tx, numbered.plan, situation.kept)
  const notes = [...notesOfPeople(read.value, sheets), ...numbered.notes]
  return accept({ sheets, notes, ...phones, digest: planDigest(plan, [...phones.newPhones]) })
}

/** What importing a file into a body would do. Refusals: those of the file, no_such_body. */
export async function previewMembers(actor: Actor, input: MembersFile, now: Date): Promise<Outcome<MembersPreview>> {
  const body = await bodyFor(actor, input.bodyId)
  if (!body) return refuse({ code: "no_such_body" })
  const planned = await plannedMembers(db(), actor, body, input, now)
  if (!planned.ok) return planned
  const { plan, sheets, notes, digest } = planned.value
  return accept({ sheets, notes, digest, rows: plan.rows, missing: plan.missing.map(({ name }) => name) })
}

/** previewMembers for the way to the browser. */
export const encodedMembersPreview = async (...input: Parameters<typeof previewMembers>) =>
  encodeOutcome(await previewMembers(...input))
