import { readOnlyPersons } from "@/lib/core/directory/queries/person"
import { officeDay } from "@/lib/core/directory/queries/today"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import { ownPhoneFinder, personsNear } from "@/lib/core/people/queries/near-persons"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { Row } from "../rules/import/details"
import { ROLL } from "../rules/import/list"
import { planRoll, type RollSituation, type RollWrite } from "../rules/import/plan"
import { readsHealth, rollFor, veteransOf } from "./roll"

async function situationOf(tx: Tx, actor: Actor, rows: readonly Row[], now: Date): Promise<RollSituation> {
  const names = [...new Set(rows.flatMap(({ values }) => values.name ?? []))]
  const named = await personsNamed(tx, actor, names)
  const known = new Set(named.map(({ name }) => nameKey(name)))
  const near = await personsNear(
    tx,
    actor,
    names.map(nameKey).filter((name) => !known.has(name)),
  )
  // A name of the directory that is only near counts with the number of the file.
  const numbers = new Set(rows.flatMap(({ values }) => values.phone ?? []))
  const persons = [...named, ...near.filter(({ name, phone }) => !known.has(nameKey(name)) && numbers.has(phone))]
  const dead = new Set((await tx.death.findMany({ select: { personId: true } })).map(({ personId }) => personId))
  const veterans = await veteransOf(tx)
  const remarks = (await readsHealth(actor, tx))
    ? groupedBy(await tx.healthRemark.findMany(), ({ personId }) => personId)
    : null
  const coverage = printFontCoverage()
  return {
    today: await officeDay(now, tx),
    veterans,
    persons: persons.map((person) => ({ ...person, personId: person.id, isDead: dead.has(person.id) })),
    readOnly: await readOnlyPersons(tx, actor, [
      ...persons.map(({ id }) => id),
      ...veterans.map(({ personId }) => personId),
    ]),
    health: remarks && new Map([...remarks].map(([id, own]) => [id, own.map(({ text }) => text).join("\n")])),
    units: await unitsByOtherName(tx),
    ownPhoneOf: await ownPhoneFinder(tx, actor),
    missingGlyphs: (text) => missingGlyphs(text, coverage),
  }
}

/** Compares a file with the roll as stored in `tx`. Callers check the right. Refuses as `planImport`. */
export function plannedRoll(
  tx: Tx,
  actor: Actor,
  input: ImportInput,
  now: Date,
): Promise<Outcome<Planned<RollWrite[]>>> {
  const judge = async (rows: readonly Row[], _: unknown, gone: readonly Row[]) =>
    planRoll(rows, await situationOf(tx, actor, rows, now), gone)
  return planImport(tx, { list: ROLL, context: null, judge }, input)
}

/** What importing a file would do. Refusals: no_such_roll, and as `plannedRoll`. */
export async function previewRoll(actor: Actor, input: ImportInput, now: Date): Promise<Outcome<Preview>> {
  if (!(await rollFor(actor))) return refuse({ code: "no_such_roll" })
  const planned = await plannedRoll(db(), actor, input, now)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewRoll for the way to the browser. */
export const encodedRollPreview = async (...input: Parameters<typeof previewRoll>) =>
  encodeOutcome(await previewRoll(...input))
