import { situationOfBody } from "@/lib/core/directory/queries/import-members"
import { officeDay } from "@/lib/core/directory/queries/today"
import { notesOfPeople } from "@/lib/core/people/rules/import/notes"
import { namesIn } from "@/lib/core/people/rules/import/plan"
import { PERSON_FIELDS } from "@/lib/core/people/schema/fields"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview } from "@/lib/kernel/sheets/import"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { personSheets, planRoll, type RollPlan, sheetsOfRoll } from "../rules/import/plan"
import { MOST_VETERANS } from "../schema/veteran"
import { readsHealth, rollFor, veteransOf } from "./roll"

export type RollFile = { file: SpreadsheetFile; choices: ImportChoices | null }
export type RollPreview = ImportPreview & { missing: readonly string[] }

/** Compares a file with the roll as stored in `tx`. Callers check the right. Refusals: those of the file, roll_full. */
export async function plannedRoll(
  tx: Tx,
  actor: Actor,
  bodyId: string,
  { file, choices }: RollFile,
  now: Date,
): Promise<Outcome<Pick<ImportPreview, "sheets" | "notes"> & { plan: RollPlan }>> {
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const sheets = sheetsOfRoll(read.value, choices?.sheets ?? null)
  const names = namesIn(read.value, personSheets(sheets))
  if (names.length > MOST_VETERANS) return refuse({ code: "roll_full", most: MOST_VETERANS })
  const today = await officeDay(now, tx)
  const ofBody = await situationOfBody(tx, actor, bodyId, names, today)
  // What somebody is in the body plays no part in telling who they are.
  const existing = ofBody.existing.map((person) => ({ ...person, category: "DEPUTY" as const, groupName: "" }))
  const remarks = (await readsHealth(actor, tx))
    ? groupedBy(await tx.healthRemark.findMany(), ({ personId }) => personId)
    : null
  const plan = planRoll(read.value, sheets, choices?.resolutions ?? {}, {
    today,
    people: { ...ofBody, existing, fields: PERSON_FIELDS },
    veterans: await veteransOf(tx),
    health: remarks && new Map([...remarks].map(([id, rows]) => [id, rows.map(({ text }) => text).join("\n")])),
  })
  return accept({ sheets, plan, notes: notesOfPeople(read.value, sheets) })
}

/** What importing a file would do. Refusals: no_such_roll, and as `plannedRoll`. */
export async function previewRoll(actor: Actor, input: RollFile, now: Date): Promise<Outcome<RollPreview>> {
  const body = await rollFor(actor)
  if (!body) return refuse({ code: "no_such_roll" })
  const planned = await plannedRoll(db(), actor, body.id, input, now)
  if (!planned.ok) return planned
  const { plan, ...rest } = planned.value
  return accept({ ...rest, rows: plan.rows, digest: plan.digest, missing: plan.missing })
}

/** previewRoll for the way to the browser. */
export const encodedRollPreview = async (...input: Parameters<typeof previewRoll>) =>
  encodeOutcome(await previewRoll(...input))
