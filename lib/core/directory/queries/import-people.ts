import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { ownPhoneFinder } from "@/lib/core/people/queries/near-persons"
import { officePeopleNamed } from "@/lib/core/people/queries/situation"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import { planDigest } from "@/lib/core/people/rules/import/digest"
import { notesOfPeople } from "@/lib/core/people/rules/import/notes"
import { namesIn, planImport } from "@/lib/core/people/rules/import/plan"
import { chosenSheets, guessSheets } from "@/lib/core/people/rules/import/sheets"
import { PERSON_FIELDS } from "@/lib/core/people/schema/fields"
import { personData } from "@/lib/core/people/store/person-data"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview } from "@/lib/kernel/sheets/import"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { mayOpenDirectory } from "../policy"
import { directoryColumns } from "../rules/columns"
import { asDirectoryPlan, withoutLists } from "../rules/phone-list"
import { type PlannedWithPhones, plannedOfficePhones } from "./office-phones"
import { readOnlyPersons } from "./person"

export type PeopleFile = { file: SpreadsheetFile; choices: ImportChoices | null }

/** Compares a phone list with the directory as stored in `tx`. Refusals: not_allowed, and those of the file. */
export async function plannedPeople(
  tx: Tx,
  actor: Actor,
  { file, choices }: PeopleFile,
): Promise<Outcome<PlannedWithPhones>> {
  if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const tables = read.value
  const given = choices ?? {
    sheets: guessSheets(tables).map((sheet) => directoryColumns(sheet, tables, null)),
    resolutions: {},
  }
  const sheets = chosenSheets(tables, given.sheets.map(withoutLists))
  const officePeople = await officePeopleNamed(tx, actor, namesIn(tables, sheets), [], { id: "" })
  const ids = officePeople.map(({ id }) => id)
  const kept = await readOnlyPersons(tx, actor, ids)
  const coverage = printFontCoverage()
  const plan = planImport(tables, sheets, given.resolutions, {
    existing: [],
    imported: new Map(),
    groups: [],
    officePeople,
    ownPhoneOf: await ownPhoneFinder(tx, actor),
    units: await unitsByOtherName(tx),
    kept,
    missingGlyphs: (text) => missingGlyphs(text, coverage),
    fields: [...PERSON_FIELDS],
  })
  const stored = await tx.person.findMany({ where: { id: { in: ids } } })
  const own = asDirectoryPlan(plan, new Map(stored.map((person) => [person.id, personData(person)])))
  const phones = await plannedOfficePhones(tx, own, kept)
  const digest = planDigest(own, [...phones.newPhones])
  return accept({ sheets, notes: notesOfPeople(tables, sheets), ...phones, digest })
}

/** What importing a phone list would do. Refusals: those of `plannedPeople`. */
export async function previewPeople(actor: Actor, input: PeopleFile): Promise<Outcome<ImportPreview>> {
  const planned = await plannedPeople(db(), actor, input)
  if (!planned.ok) return planned
  const { plan, sheets, notes, digest } = planned.value
  return accept({ sheets, notes, digest, rows: plan.rows })
}

/** `previewPeople` for the way to the browser. */
export const encodedPeoplePreview = async (...input: Parameters<typeof previewPeople>) =>
  encodeOutcome(await previewPeople(...input))
